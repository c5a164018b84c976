
_belt() {
    local command='' value='' given='' context='' known general arguments entries word entry i
    _belt_options ''
    general=$entries known=$entries
    for ((i = 2; i < CURRENT; i++)); do
        word=${words[i]}
        if [[ -n $value ]]; then
            [[ ${value%%=*} != --context && ${value%%=*} != -c ]] || context=$word
            value=''
        elif [[ $word = -* ]]; then
            for entry in "${(f)known}"; do
                [[ $entry != "$word="* ]] || value=${entry%%:*}
            done
        elif [[ -z $given ]] && { _belt_options "${command:+$command }$word" || _belt_words "${command:+$command }$word"; }; then
            command=${command:+$command }$word
            ! _belt_options "$command" || known=$entries$'\n'$general
        else
            given=1
        fi
    done

    local -a offers
    arguments=''
    if [[ -n $value ]]; then
        arguments=${value#*=}
        [[ ${value%%=*} != --context && ${value%%=*} != -c ]] || arguments=CLUSTER
    elif [[ ${words[CURRENT]} = -* ]]; then
        for entry in "${(f)known}"; do
            word=${entry%%:*}
            offers+=("${word%%=*}:${entry#*:}")
        done
        _describe -o option offers
        return
    else
        if [[ -z $given ]] && _belt_words "$command"; then
            offers=("${(f)entries}")
            _describe command offers
        fi
        arguments=''
        _belt_options "$command"
    fi
    [[ $arguments != *SERVICE* ]] || compadd -- ${(f)"$(sh -c "$_belt_names" belt services "$context" 2>/dev/null)"}
    case $arguments in
    *SELECTOR* | *NODE* | *PATTERN*)
        compadd -- "${(f)$(sh -c "$_belt_names" belt machines "$context" 2>/dev/null || "${words[1]}" ls -o name 2>/dev/null)}"
        ;;
    *CLUSTER*)
        compadd -- "${(f)$(sh -c "$_belt_names" belt clusters 2>/dev/null || "${words[1]}" cluster ls -o name 2>/dev/null)}"
        ;;
    *PROVIDER* | *DRIVER*) compadd -- "${(f)$("${words[1]}" provider ls -o name 2>/dev/null)}" ;;
    *TOPIC*)
        _belt_words ''
        offers=("${(f)entries}")
        _describe topic offers
        ;;
    *FILE* | *DIR* | *FOLDER* | *SOURCE* | *TARGET*) _files ;;
    esac
}
# as a file of zsh's it is the function itself, read when it is first called
if [[ ${funcstack[1]:-} = _belt ]]; then
    _belt "$@"
else
    compdef _belt belt
fi
