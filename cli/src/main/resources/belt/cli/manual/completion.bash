
_belt() {
    local current=${COMP_WORDS[COMP_CWORD]} command='' value='' given='' known='' context='' arguments entries word entry i
    [[ $current != = ]] || current=''
    _belt_options ''
    local general=$entries
    known=$general
    for ((i = 1; i < COMP_CWORD; i++)); do
        word=${COMP_WORDS[i]}
        if [[ $word = = ]]; then
            continue # bash makes three words of --size=SIZE
        elif [[ -n $value ]]; then
            [[ ${value%%=*} != --context && ${value%%=*} != -c ]] || context=$word
            value=''
        elif [[ $word = -* ]]; then
            while IFS= read -r entry; do
                [[ $entry != "$word="* ]] || value=${entry%%:*}
            done <<<"$known"
        elif [[ -z $given ]] && { _belt_options "${command:+$command }$word" || _belt_words "${command:+$command }$word"; }; then
            command=${command:+$command }$word
            ! _belt_options "$command" || known=$entries$'\n'$general
        else
            given=1
        fi
    done

    local offers='' names=''
    arguments=''
    if [[ -n $value ]]; then
        arguments=${value#*=}
        [[ ${value%%=*} != --context && ${value%%=*} != -c ]] || arguments=CLUSTER
    elif [[ $current = -* ]]; then
        offers=$known
    else
        [[ -n $given ]] || ! _belt_words "$command" || offers=$entries
        arguments=''
        _belt_options "$command" || true
    fi
    # shellcheck disable=SC2154 # defined by the generated header
    [[ $arguments != *SERVICE* ]] || offers+=$'\n'$(sh -c "$_belt_names" belt services "$context" 2>/dev/null)
    case $arguments in
    *SELECTOR* | *NODE* | *PATTERN*)
        names=$(sh -c "$_belt_names" belt machines "$context" 2>/dev/null || "${COMP_WORDS[0]}" ls -o name 2>/dev/null)
        ;;
    *CLUSTER*) offers+=$'\n'$(sh -c "$_belt_names" belt clusters 2>/dev/null || "${COMP_WORDS[0]}" cluster ls -o name 2>/dev/null) ;;
    *PROVIDER* | *DRIVER*) offers+=$'\n'$("${COMP_WORDS[0]}" provider ls -o name 2>/dev/null) ;;
    *TOPIC*) ! _belt_words '' || offers+=$'\n'$entries ;;
    *FILE* | *DIR* | *FOLDER* | *SOURCE* | *TARGET*) compopt -o default ;;
    esac
    # thousands of names: a loop in bash would take a tenth of a second
    COMPREPLY=()
    if [[ -n $names ]]; then
        local - IFS=$'\n'
        set -f
        # shellcheck disable=SC2207 # bash 3 has no mapfile
        COMPREPLY=($(begun=$current LC_ALL=C awk 'substr($0, 1, length(ENVIRON["begun"])) == ENVIRON["begun"]' <<<"$names"))
    fi
    while IFS= read -r entry; do
        entry=${entry%%:*}
        entry=${entry%%=*}
        [[ -z $entry || $entry != "$current"* ]] || COMPREPLY+=("$entry")
    done <<<"$offers"
}
complete -F _belt belt
