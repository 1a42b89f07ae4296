# Runs PAF's agent.

PAF=${OCF_ROOT:-/usr/lib/ocf}/resource.d/heartbeat/pgsqlms

# PAF starts the cluster's tools some forty times during a switch, mostly to ask what its environment already says,
# or to read back what it has just written. This answers in their place, and keeps its attributes in files.
# shellcheck disable=SC2016
PAF_LOADER='
my ($folder, $node) = splice @ARGV, 0, 2;
sub stored {
    my ($name, $line) = @_;
    my $path = "$folder/$name." . ($line =~ /--node "?([^\s"]+)/ ? $1 : $node);
    my $file;
    if ($line =~ /--update "(.*)"/) { open $file, ">", $path and print $file $1 and close $file or die "$path: $!" }
    unlink $path if $line =~ /--delete/;
    return open($file, "<", $path) ? <$file> // "" : "";
}
*CORE::GLOBAL::readpipe = sub {
    my ($line) = @_;
    $? = 0;
    return "" if $line =~ /^\s*which (pacemakerd|crm_node)/;
    return "Pacemaker 3.0.0" if $line =~ /^\s*pacemakerd /;
    return $node if $line =~ /crm_node -n/ or $line =~ /crm_node --partition/ and $ARGV[0] ne "monitor";
    return $ENV{OCF_RESKEY_CRM_meta_notify} // "" if $line =~ /--get-parameter notify/;
    return stored("score", $line) if $line =~ /crm_master /;
    return sprintf q(name="" host="" value="%s"), stored("$1", $line) if $line =~ /attrd_updater .*--name "(\w+)/;
    return CORE::readpipe($line =~ /crm_node --partition/ ? "$line | tee $folder/members" : $line);
};
$0 = shift;
do $0;
die $@ || $!;
'

# paf ACTION [SECONDS]
paf() {
    OCF_RESKEY_bindir=$bindir OCF_RESKEY_pgdata=$pgdata OCF_RESKEY_datadir=$datadir OCF_RESKEY_maxlag=0 \
        HA_debug=${HA_debug:-0} OCF_RESKEY_start_opts="-c config_file=$run/postgresql.conf" \
        timeout --foreground "${2:-0}" perl -e "$PAF_LOADER" "$run/paf" "$node" "$PAF" "$1"
}
