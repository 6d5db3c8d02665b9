# Prints what a container sees, as far as that is the same on every engine.
streams="$(for n in 0 1 2; do [ -t $n ] && echo $n; done) $(tty)"
exec >"/var/tmp/$1" 2>&1
echo "terminal:" $streams "$( (: >/dev/tty) 2>&1)"
bash -c 'read -t 0.2; echo "input: $?"'
echo "$(id) $PWD $PPID $(umask) $(hostname) $(hostname -f)"
env | grep -v '^PWD\|^ANTITHESIS\|^OPENSSL_\|^GLIBC_\|^[a-zA-Z]*_\(proxy\|PROXY\)='
grep 'box\|machine\|fixed' /etc/hosts | cut -f2
grep '^Cap[EB]\|^NoNew' /proc/self/status

case $1 in
plain)
  stat -c '%n %F %a %u' /.dockerenv /etc/hosts /etc/hostname /etc/resolv.conf /dev/shm
  stat -L -c '%n %F' /dev/null /dev/zero /dev/random /dev/urandom /dev/tty /dev/ptmx /dev/pts /dev/fd
  cmp /etc/mtab /proc/mounts
  cut -c-25 /proc/self/limits
  sed 's/ *$//' /proc/net/route
  grep -H . /sys/class/net/lo/address /sys/class/net/lo/mtu /sys/class/net/eth0/operstate
  cd /proc/sys/kernel/random
  echo "ids: $(cat uuid uuid boot_id boot_id | sort -u | grep -cE '^.{8}-.{4}-4.{3}-[89ab].{3}-.{12}$')"
  # The calls with which Elasticsearch tries seccomp. The filter allows everything.
  perl -e '$filter = pack "Sx6P", 1, $code = pack "SCCL", 6, 0, 0, 0x7fff0000;
    for ([317, 0xf7a46a5c], [317, 1, 0xf7a46a5c], [157, 22, 2], [317, 1, 1, $filter], [157, 38, 1], [317, 1, 1, $filter], [157, 21]) {
      ($call, @rest) = @$_; $result = syscall $call, @rest, 0, 0, 0; print $result < 0 ? $! : $result, ";" }'
  ;;
user)
  grep 'open files\|core file\|processes' /proc/self/limits | tr -s ' ' | sed 's/ $//'
  perl -e '$n++ while open $files[$n], "/dev/null"; print "$n files, then $!\n"'
  ;;
mounts)
  stat -c '%n %F %a %u:%g' /m/new /m/own /m/ram /m/long /var/log /var/mail
  stat -c '%n %F %u:%g' /m/note /m/phrase
  touch /m/* /var/log /var/mail /tmp
  ;;
esac
true
