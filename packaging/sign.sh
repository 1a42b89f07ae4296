# shellcheck shell=bash
# sign_rpms KEY FILE...: signs each .rpm in place with a GnuPG key.
sign_rpms() {
  rpmsign --addsign --define "__gpg $(command -v gpg)" --define "_gpg_name $1" \
    --define "_gpg_digest_algo sha256" "${@:2}" >/dev/null
}
