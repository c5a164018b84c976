
function _belt_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l command ''
    set -l value ''
    set -l given ''
    set -l context ''
    _belt_options ''
    set -l general $_belt_entries
    set -l known $general
    for word in $words[2..-1]
        if test -n "$value"
            string match -q -r -- '^(-c|--context)=' $value; and set context $word
            set value ''
        else if string match -q -- '-*' $word
            for entry in $known
                string match -q -- "$word=*" $entry; and set value (string split -m 1 : -- $entry)[1]
            end
        else
            set -l name (string trim -- "$command $word")
            if test -z "$given"; and begin; _belt_options $name; or _belt_words $name; end
                set command $name
                _belt_options $name; and set known $_belt_entries $general
            else
                set given 1
            end
        end
    end

    set -l offers
    set -l arguments ''
    if test -n "$value"
        set arguments (string replace -r '^[^=]*=' '' -- $value)
        string match -q -r -- '^(-c|--context)=' $value; and set arguments CLUSTER
    else if string match -q -- '-*' $current
        set offers $known
    else
        test -z "$given"; and _belt_words "$command"; and set offers $_belt_entries
        _belt_options "$command"; and test -n "$command"; and set arguments $_belt_arguments
    end
    for entry in $offers
        set -l parts (string split -m 1 : -- $entry)
        printf '%s\t%s\n' (string replace -r '=.*' '' -- $parts[1]) $parts[2]
    end
    string match -q -- '*SERVICE*' "$arguments"; and sh -c "$_belt_names" belt services "$context" 2>/dev/null
    switch $arguments
        case '*SELECTOR*' '*NODE*' '*PATTERN*'
            sh -c "$_belt_names" belt machines "$context" 2>/dev/null; or $words[1] ls -o name 2>/dev/null
        case '*CLUSTER*'
            sh -c "$_belt_names" belt clusters 2>/dev/null; or $words[1] cluster ls -o name 2>/dev/null
        case '*PROVIDER*' '*DRIVER*'
            $words[1] provider ls -o name 2>/dev/null
        case '*TOPIC*'
            _belt_words ''
            string replace -r ':.*' '' -- $_belt_entries
        case '*FILE*' '*DIR*' '*FOLDER*' '*SOURCE*' '*TARGET*'
            __fish_complete_path $current
    end
end
complete -c belt -f -a '(_belt_complete)'
