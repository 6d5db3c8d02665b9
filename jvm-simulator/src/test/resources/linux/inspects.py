"""Prints what ps, pgrep, ss and psutil say of processes and sockets that it has made."""
import os, socket, subprocess, threading, time
import psutil

def ask(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout

me = psutil.Process()
child = subprocess.Popen(["sleep", "77"], cwd="/")
zombie = subprocess.Popen(["true"])
os.waitid(os.P_PID, zombie.pid, os.WEXITED | os.WNOWAIT)
while psutil.Process(child.pid).status() != "sleeping":
    time.sleep(0.01)
threading.Thread(target=time.sleep, args=(77,), daemon=True).start()
server = socket.create_server(("127.0.0.1", 0))
port = server.getsockname()[1]
client = socket.create_connection(("127.0.0.1", port))
file = open("held", "w")

print(ask("ps", "-o", "state=,comm=,args=", "-p", str(child.pid)).split())
print(ask("ps", "-o", "state=", "-p", str(zombie.pid)).split())
print(ask("ps", "-o", "ppid=,nlwp=", "-p", str(me.pid)).split() == [str(os.getppid()), "2"])
print(ask("pgrep", "-P", str(me.pid), "-x", "sleep").split() == [str(child.pid)])
listening = ask("ss", "-Hltnp", f"sport = :{port}").split()
print(listening[0], listening[3] == f"127.0.0.1:{port}", f"pid={me.pid},fd={server.fileno()})" in listening[5])
print(sorted(each.name() for each in me.children()), me.num_threads())
print(psutil.Process(child.pid).cmdline(), psutil.Process(child.pid).cwd())
print(sorted(each.status for each in me.connections()))
print(os.path.realpath("held") in [each.path for each in me.open_files()])
print(abs(me.create_time() - time.time()) < 600, psutil.cpu_count() == os.cpu_count())
print(psutil.virtual_memory().total == os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"))
print(os.readlink(f"/proc/self/fd/{server.fileno()}") == f"socket:[{os.fstat(server.fileno()).st_ino}]")
child.kill()
child.wait()
print(psutil.pid_exists(child.pid), os.path.exists(f"/proc/{child.pid}"))
