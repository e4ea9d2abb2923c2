# adduser, addgroup, useradd and groupadd, as $tool says.
name= id= group= home= member= next=1000 step=1
[ "$(id -u)" = 0 ] || { echo "$tool: Permission denied" >&2; exit 1; }
while [ $# -gt 0 ]; do
  option=$1; shift
  case $option in
    --*=*) set -- "${option#*=}" "$@"; option=${option%%=*};;
    -[a-zA-Z][a-zA-Z]*) rest=${option#-?}; set -- "-$rest" "$@"; option=${option%"$rest"};;
    -[ug][0-9]*) rest=${option#-?}; set -- "$rest" "$@"; option=${option%"$rest"};;
  esac
  case $tool:$option in
    *:-u|*:--uid|*group*:-g|*group*:--gid) id=$1; shift;;
    adduser:-G|useradd:-g|*:--gid|*:--ingroup) group=$1; shift;;
    *:-[dh]|*:--home|*:--home-dir) home=$1; shift;;
    *:-[bcegkpsGK]|*:--shell|*:--gecos|*:--comment|*:--groups|*:--password) shift;;
    add*:-S|add*:--system) next=100;;
    *:-r|*:--system) next=999 step=-1;;
    *:-*) ;;
    *) if [ -z "$name" ]; then name=$option; else member=$option; fi;;
  esac
done

case $tool in *group*) file=/etc/group;; *) file=/etc/passwd;; esac
# Supplementary groups aren't simulated, and the base's list of accounts is only approximate.
if grep -q "^$name:" $file || { [ -n "$member" ] && [ $file = /etc/group ]; }; then exit 0; fi
while grep -q ":x:$next:" $file; do next=$((next + step)); done
id=${id:-$next}
if [ $file = /etc/group ]; then echo "$name:x:$id:" >> $file; exit; fi

gid=$(grep "^${group:-$name}:" /etc/group | cut -d: -f3)
case $group in [0-9]*) gid=$group;; esac
if [ -z "$gid" ]; then gid=$id; echo "$name:x:$gid:" >> /etc/group; fi
home=${home:-/home/$name}
echo "$name:x:$id:$gid::$home:/bin/sh" >> $file
case $home in /nonexistent|/dev/null|/) ;; *) mkdir -p "$home" && chown "$id:$gid" "$home";; esac
