# Runs on each controller. It configures Keystone and Cinder as step 5 of openstack.md says, and makes all services
# small enough for three controllers on one machine. The volumes have no storage behind them.
set -e
PUBLIC=$1 INTERNAL=$2

lean='+S 1 +SDcpu 1 +sbwt none +sbwtdcpu none +sbwtdio none'
printf '%s\n' "SERVER_ADDITIONAL_ERL_ARGS=\"$lean\"" "CTL_ERL_ARGS=\"$lean\"" >/etc/rabbitmq/rabbitmq-env.conf
printf LABCOOKIE | install -m 400 -o rabbitmq -g rabbitmq /dev/stdin /var/lib/rabbitmq/.erlang.cookie
sed -i 's/^processes = .*/processes = 1/; s/^threads = .*/threads = 8/; /^apparmor-profile/d; s/,apparmor//' \
  /etc/keystone/keystone-uwsgi.ini /etc/cinder/cinder-api-uwsgi.ini

for key in {fernet,credential}-keys/{0,1}; do
  install -d -m 700 -o keystone "/etc/keystone/${key%/*}"
  printf %032d "${key: -1}" | base64 | tr -d '\n' | install -m 600 -o keystone /dev/stdin "/etc/keystone/$key"
done
database() { printf '%s\n' '[database]' "connection = mysql+pymysql://openstack:lab@$INTERNAL/$1" 'max_retries = -1'; }
cat >/etc/keystone/keystone.conf <<END
[DEFAULT]
log_dir = /var/log/keystone
$(database keystone)
[identity]
password_hash_rounds = 4
[cache]
enabled = true
backend = oslo_cache.dict
END
cat >/etc/cinder/cinder.conf <<END
[DEFAULT]
auth_strategy = keystone
glance_api_servers = http://127.0.0.1:9292
transport_url = rabbit://openstack:RABBIT_PASS@node1,openstack:RABBIT_PASS@node2,openstack:RABBIT_PASS@node3/
enabled_backends = fake
scheduler_default_filters = AvailabilityZoneFilter
quota_volumes = -1
quota_gigabytes = -1
$(database cinder)
[keystone_authtoken]
auth_url = http://$INTERNAL:5000
www_authenticate_uri = http://$PUBLIC:5000
auth_type = password
username = admin
password = lab
project_name = admin
user_domain_name = Default
project_domain_name = Default
[oslo_messaging_rabbit]
heartbeat_timeout_threshold = 15
[oslo_concurrency]
lock_path = /var/lock/cinder
[fake]
backend_host = storage
volume_driver = cinder.tests.fake_driver.FakeLoggingVolumeDriver
target_helper = fake
END
