#!/usr/bin/perl
# Holds the disks of all nodes of a trial, and makes them fail. Each disk is an ext4 file system in a
# file, behind a loop device. The process that holds them has a mount namespace of its own: that of its
# container, or on `local` one of `unshare`. When it ends, the kernel removes mounts and devices.
#
#   hold NODE...             creates the disks, then waits
#   device NODE              prints the loop device of a node, as soon as its disk is ready
#   sync NODE                forces everything that was written so far
#   lose NODE PID            loses everything that was not forced to disk, as a power failure does, and
#                            kills the container of process PID, or 0 if none runs. The container must be
#                            frozen, so that no process acknowledges a write that is lost
#   recover NODE             mounts the disk again, once its last user has gone. Prints "lost" if a file
#                            that "lose" had written is gone too, or else "kept"
#   erase NODE               deletes all files for good, and prints how many there were
#   fill NODE                takes all free space of the file system, also after "recover"
#   free NODE                gives it back
#   fail NODE                makes the file system fail, so that it refuses writes until "recover"
#   limit NODE RATE [PID]    lets the container of process PID write to the disk RATE times a second at
#                            most, or without a limit if it is 0. Prints how many milliseconds some
#                            fsyncs of that container take
#   limits                   fails unless this kernel can do that
#
# With GROUPS=yes, "hold" also creates a control group for each node, since there are no containers on
# `local`. "limit" needs no PID then.
#
# Needs CAP_SYS_ADMIN and the host's /dev. To kill a container, it also needs the host's processes.
use strict;
use warnings;
use IO::Handle;

# Linux constants: FS_IOC_SHUTDOWN, and its flag that drops the journal too (linux/ext4.h).
my $SHUTDOWN     = 0x8004587d;
my $NO_LOG_FLUSH = 2;

my $DIRECTORY = $ENV{DISKS} // '/disks';    # for the files, and for a mount of each disk
my $CANARY = '.ordeal-not-forced';
my $SIZE = '4096M';    # only what a node writes takes space on the host

# By default, the kernel commits the journal every 5 s, which also forces writes that no program has
# forced. With this interval, only programs force writes.
my $OPTIONS = 'commit=3600,noinit_itable,errors=remount-ro';

my $PATIENCE = 45;    # seconds; a busy engine takes long to end a container

sub run {
    my $output = `@_ 2>&1`;
    return $output if $? == 0;
    my ($reason) = grep { /\S/ && !/dmesg/ } reverse split /\n/, $output;
    die "$_[0]: " . ($reason // "exit code $?") . "\n";
}

sub mount_disk {
    my ($node, $device, @more) = @_;
    run('mount', '-t', 'ext4', '-o', join(',', $OPTIONS, @more), $device, "$DIRECTORY/$node");
}

sub create {
    my ($node) = @_;
    my $image = "$DIRECTORY/$ENV{TRIAL}-$node.img";    # `losetup` on the host shows this name
    run('truncate', '-s', $SIZE, $image);
    run('mkfs.ext4', '-q', '-F', '-m', 0, '-E', 'lazy_itable_init=1,lazy_journal_init=1', $image);
    mkdir "$DIRECTORY/$node";
    # The kernel detaches a device that `mount` has made when its last user is gone, whatever is killed.
    mount_disk($node, $image, 'loop');
    chomp(my $device = run('findmnt', '-n', '-o', 'SOURCE', "$DIRECTORY/$node"));
    open my $held, '<', $device or die "$device: $!\n";    # A user, while nothing is mounted.
    rmdir "$DIRECTORY/$node/lost+found";
    run('sync', '-f', "$DIRECTORY/$node");
    open my $out, '>', "$DIRECTORY/$node.new" or die "$node: $!\n";
    print $out "$device\n";
    close $out;
    rename "$DIRECTORY/$node.new", "$DIRECTORY/$node.device";
    return $held;
}

sub hold {
    my @nodes = @_;
    $SIG{TERM} = sub { exit 0 };
    run('mount', '-o', 'remount,rw', '/sys');    # for `property`
    create_group($_) for $ENV{GROUPS} ? @nodes : ();
    my @held = map { create($_) } @nodes;
    sleep 3600 while @held;
}

sub device {
    my ($node) = @_;
    for (1 .. $PATIENCE * 20) {
        if (open my $in, '<', "$DIRECTORY/$node.device") {
            chomp(my $device = <$in>);
            return $device;
        }
        select undef, undef, undef, 0.05;
    }
    die "the disk of $node is not ready\n";
}

# Writes a file without forcing it. Returns false if the file system takes nothing.
sub can_write {
    my ($path) = @_;
    open my $out, '>', $path or return 0;
    print $out "not forced\n";
    return close $out;
}

# Returns the control group of a process, which all processes of its container share.
sub group {
    my ($pid) = @_;
    open my $in, '<', "/proc/$pid/cgroup" or return '';
    return join '', <$in>;
}

sub kill_group {
    my ($first) = @_;
    my $group = group($first) or return;
    my @pids = map { m{/proc/(\d+)} } glob '/proc/[0-9]*';
    kill 'KILL', grep { group($_) eq $group } @pids;
}

sub lose {
    my ($node, $pid) = @_;
    my $directory = "$DIRECTORY/$node";
    can_write("$directory/$CANARY") or warn "the disk of $node takes no file\n";
    open my $root, '<', $directory or die "$directory: $!\n";
    ioctl $root, $SHUTDOWN, pack('I', $NO_LOG_FLUSH) or die "this kernel cannot drop writes: $!\n";
    close $root;
    kill_group($pid) if $pid;
}

# As long as another process still has the dead file system mounted, the new mount shows that one, which
# refuses writes.
sub recover {
    my ($node) = @_;
    my $directory = "$DIRECTORY/$node";
    my $deadline = time + $PATIENCE;
    while (time < $deadline) {
        run('umount', $directory);
        mount_disk($node, device($node));
        my $kept = -e "$directory/$CANARY";
        if (can_write("$directory/$CANARY")) {
            unlink "$directory/$CANARY";
            fill($node) if -e "$directory.reserved";    # The new mount has forgotten it.
            print $kept ? "kept\n" : "lost\n";
            return;
        }
        select undef, undef, undef, 0.1;
    }
    die join(', ', "the disk of $node is still in use", map { "by process $_" } users($node)) . "\n";
}

# Forces the deletion, or the files would be back after a power failure.
sub erase {
    my ($node) = @_;
    my $directory = "$DIRECTORY/$node";
    my $files = length run('find', $directory, '-type', 'f', '-printf', '.');
    run('find', $directory, '-mindepth', 1, '-delete');
    run('sync', '-f', $directory);
    print "$files\n";
}

# Returns the other processes that have a node's disk mounted.
sub users {
    my ($node) = @_;
    my $device = device($node);
    my $own = readlink '/proc/self/ns/mnt';
    my @users;
    for my $process (grep { (readlink("$_/ns/mnt") // '') ne $own } glob '/proc/[0-9]*') {
        open my $mounts, '<', "$process/mountinfo" or next;
        next if !grep { / \Q$device\E / } <$mounts>;
        open my $name, '<', "$process/comm" or next;
        chomp(my $is = <$name> // '');
        push @users, $process =~ s{/proc/}{}r . " ($is)";
    }
    return @users;
}

# Sets a property of a mounted ext4 file system, or returns it.
sub property {
    my ($node, $name, $value) = @_;
    my ($device) = device($node) =~ m{([^/]+)$};
    my $file = "/sys/fs/ext4/$device/$name";
    open my $property, defined $value ? '>' : '<', $file or die "$file: $!\n";
    return int <$property> if !defined $value;
    print $property $value;
    close $property or die "$file: $!\n";
    return $value;
}

# Reserves all space for the file system itself. Then no program gets any, not even one of root.
sub fill {
    my ($node) = @_;
    my $reserved = "$DIRECTORY/$node.reserved";
    if (!-e $reserved) {
        open my $out, '>', $reserved or die "$reserved: $!\n";
        print $out property($node, 'reserved_clusters');
    }
    property($node, 'reserved_clusters', run('stat', '-f', '-c', '%b', "$DIRECTORY/$node") - 1);
    !can_write("$DIRECTORY/$node/$CANARY") or die "it still takes new files\n";
    unlink "$DIRECTORY/$node/$CANARY";
}

sub free {
    my ($node) = @_;
    my $reserved = "$DIRECTORY/$node.reserved";
    open my $in, '<', $reserved or return;
    property($node, 'reserved_clusters', int <$in>);
    unlink $reserved;
    can_write("$DIRECTORY/$node/$CANARY") or die "it still takes no file\n";
    unlink "$DIRECTORY/$node/$CANARY";
}

sub fail {
    my ($node) = @_;
    property($node, 'trigger_fs_error', 1);
    !can_write("$DIRECTORY/$node/$CANARY") or die "it still takes new files\n";
}

# Returns the directory of a process' control group for the controller of block devices: "blkio" in
# version 1 of control groups, "io" in version 2.
sub io_group {
    my ($pid) = @_;
    my @groups = map { [split /:/, $_, 3] } split /\n/, group($pid);
    my ($blkio) = grep { $_->[1] =~ /\bblkio\b/ } @groups;
    my ($unified) = grep { $_->[1] eq '' } @groups;
    my $group = $blkio // $unified // die "process $pid has no control group\n";
    my $root = "$DIRECTORY/.groups";
    if (!-d $root) {
        mkdir $root;
        run('mount', $blkio ? ('-t', 'cgroup', '-o', $blkio->[1]) : ('-t', 'cgroup2'), 'none', $root);
    }
    return $root . $group->[2];
}

sub put {
    my ($file, $text) = @_;
    open my $out, '>', $file or die "$file: $!\n";
    print $out $text;
    close $out or die "$file: $!\n";
}

# Returns seconds with two decimals; the image has no module for that.
sub uptime {
    open my $in, '<', '/proc/uptime' or die "/proc/uptime: $!\n";
    return (split ' ', <$in>)[0];
}

sub check_limits {
    my ($group) = @_;
    -e "$group/io.max" || -e "$group/blkio.throttle.write_iops_device"
        or die "slow disks need a kernel that can limit how often a process writes (blk-throttle)\n";
}

# Creates a control group for a node, and writes its path to the file NODE.group.
sub create_group {
    my ($node) = @_;
    open my $in, '<', '/proc/mounts' or die "/proc/mounts: $!\n";
    my @mounts = map { [split] } <$in>;
    my ($blkio) = grep { $_->[2] eq 'cgroup' && $_->[3] =~ /\bblkio\b/ } @mounts;
    my ($unified) = grep { $_->[2] eq 'cgroup2' } @mounts;
    my $root = ($blkio // $unified // die "this machine has no control groups\n")->[1];
    put("$root/cgroup.subtree_control", '+io') if !$blkio;
    my $group = "$root/ordeal-$ENV{TRIAL}-$node";
    put("$DIRECTORY/$node.group", $group);
    mkdir $group or die "$group: $!\n";
    check_limits($group);
}

# Returns the control group of a node, if it has one of its own.
sub own_group {
    my ($node) = @_;
    open my $in, '<', "$DIRECTORY/$node.group" or return;
    return <$in>;
}

sub limit {
    my ($node, $rate, $pid) = @_;
    my $group = own_group($node) // io_group($pid);
    my ($name) = device($node) =~ m{([^/]+)$};
    open my $in, '<', "/sys/block/$name/dev" or die "$name: $!\n";
    chomp(my $number = <$in>);
    if (-e "$group/io.max") {
        put("$group/io.max", "$number wiops=" . ($rate || 'max'));
    } else {
        put("$group/blkio.throttle.write_iops_device", "$number $rate");
    }
    put("$group/cgroup.procs", $$);    # From here on, this process is limited too.
    my $file = "$DIRECTORY/$node/$CANARY";
    open my $out, '>', $file or die "$file: $!\n";
    $out->autoflush(1);
    for (1 .. 5) {
        my $begun = uptime();
        print $out "forced\n";
        $out->sync or die "fsync: $!\n";
        printf "%d\n", (uptime() - $begun) * 1000;
    }
    unlink $file;
}

my ($verb, @rest) = @ARGV;
my %verbs = (
    hold    => \&hold,
    device  => sub { print device(@rest), "\n" },
    sync    => sub { run('sync', '-f', "$DIRECTORY/$rest[0]") },
    lose    => \&lose,
    recover => \&recover,
    erase   => \&erase,
    fill    => \&fill,
    free    => \&free,
    fail    => \&fail,
    limit   => \&limit,
    limits  => sub { check_limits(io_group($$)) });
($verbs{$verb // ''} || die "usage: ordeal-disks VERB ..., as its first lines say\n")->(@rest);
