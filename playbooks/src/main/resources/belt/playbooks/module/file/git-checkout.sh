#!/bin/sh
# Clones or updates a repository and checks out a version.
: "${repo?}" "${dest?}" "${version?}" "${force?}" "${update?}" "${depth?}"
set -e
export GIT_TERMINAL_PROMPT=0
command -v git >/dev/null || { echo 'the node has no git: install it with package' >&2; exit 1; }
before=
modified=no
if [ -d "$dest/.git" ]; then
    cd "$dest"
    before=$(git rev-parse HEAD)
    if [ -n "$(git status --porcelain --untracked-files=no)" ]; then
        [ "$force" = yes ] || { echo "$dest has local modifications; force: yes drops them" >&2; exit 1; }
        git reset -q --hard
        modified=yes
    fi
    git remote set-url origin "$repo"
else
    mkdir -p "$dest"
    cd "$dest"
    git init -q .
    git remote add origin "$repo"
fi
if [ -z "$before" ] || [ "$update" = yes ]; then
    git fetch -q --tags --force ${depth:+"$depth"} origin '+refs/heads/*:refs/remotes/origin/*'
    branch=$version
    if [ "$version" = HEAD ]; then
        branch=$(git ls-remote --symref origin HEAD | sed -n 's|^ref: refs/heads/\(.*\)\tHEAD$|\1|p')
    fi
    if git rev-parse -q --verify "refs/remotes/origin/$branch" >/dev/null; then
        git checkout -q --force -B "$branch" "refs/remotes/origin/$branch"
    else
        git cat-file -e "$version^{commit}" 2>/dev/null || git fetch -q ${depth:+"$depth"} origin "$version"
        git checkout -q --force --detach "$version^{commit}"
    fi
fi
after=$(git rev-parse HEAD)
echo "before=$before"
echo "after=$after"
if [ "$before" = "$after" ] && [ $modified = no ]; then echo changed=no; else echo changed=yes; fi
