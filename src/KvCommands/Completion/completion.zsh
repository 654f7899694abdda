#compdef akka-kv
# Completes akka-kv in zsh. In ~/.zshrc, after compinit: eval "$(akka-kv completion zsh)"
_akka-kv() {
  local -a given answer
  local program result=1
  given=("${(@Q)words[1,CURRENT-1]}" "$PREFIX")
  program=${given[1]/#\~/$HOME}
  answer=(${(f)"$("$program" complete ":${^given[@]}" 2> /dev/null)"})

  compset -P 1 '--*='
  compadd -- ${answer[2,-1]} && result=0
  [[ ${answer[1]} == files ]] && _files && result=0
  return $result
}

# As the file _akka-kv in $fpath, this script is the function's first call.
if [[ ${funcstack[1]} == _akka-kv ]]; then
  _akka-kv "$@"
else
  compdef _akka-kv akka-kv
fi
