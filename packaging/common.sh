# Shared by build and build-names, which run at the top of the repository.

version=$(sed -n 's/^  "version": "\(.*\)",$/\1/p' package.json)

# Prints a script with each line "#include FILE" replaced by that file of this folder.
expand() {
  local line
  while IFS= read -r line; do
    if [[ $line == "#include "* ]]; then cat "packaging/${line#* }"; else printf '%s\n' "$line"; fi
  done <"$1"
}

# replaced deb|rpm: prints name and version of each package that muster replaces.
replaced() {
  awk -v format="$1" '!/^#/ { name = format == "deb" ? $1 : $2; if (name != "-") print name, $3 }' packaging/names
}

# relation deb|rpm PATTERN: the pattern for each of these packages, with NAME and NUMBER filled in.
relation() {
  replaced "$1" | awk -v pattern="$2" '{
    text = pattern; gsub(/NAME/, $1, text); gsub(/NUMBER/, $2, text); printf "%s%s", (NR > 1 ? ", " : ""), text
  }'
}
