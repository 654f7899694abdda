# Completes akka-kv in bash. In ~/.bashrc: eval "$(akka-kv completion bash)"
_akka_kv() {
  local IFS=$' \t\n' line=${COMP_LINE:0:COMP_POINT} word kind= words=() given=()
  # COMP_WORDS would split a URL at its colons. The dot keeps an empty last word.
  read -a words <<< "$line."
  for word in "${words[@]}"; do
    given+=(":$word")
  done
  given[${#given[@]}-1]=":${word%.}"

  COMPREPLY=()
  while IFS= read -r word; do
    if [[ $kind ]]; then COMPREPLY+=("$word"); else kind=$word; fi
  done <<< "$("${1/#\~/$HOME}" complete "${given[@]}" 2> /dev/null)"
  # The bash of macOS has no compopt, and offers files wherever nothing else fits.
  [[ $kind == files ]] || compopt +o default 2> /dev/null
  return 0
}
complete -o default -F _akka_kv akka-kv
