"""Usage: supervise.py SECONDS COMMAND …

Runs the command for at most that long, and then ends whatever it has left running. Processes that lose their parent become children of
this one, so that its CPU time includes theirs."""
import contextlib
import ctypes
import os
import signal
import sys

PR_SET_PDEATHSIG, PR_SET_CHILD_SUBREAPER = 1, 36
KILLED = 128  # the exit status if the command did not end by itself


def give_up(reason: str) -> None:
    print(f"\n{reason}", flush=True)
    sys.exit(KILLED)


def children() -> list[int]:
    found = []
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError), open(f"/proc/{name}/stat", "rb") as stat:
            found += [int(name)] if int(stat.read().rsplit(b")", 1)[1].split()[1]) == os.getpid() else []
    return found


def main(seconds: str, *command: str) -> None:
    library = ctypes.CDLL(None)
    library.prctl(PR_SET_CHILD_SUBREAPER, 1)
    library.prctl(PR_SET_PDEATHSIG, signal.SIGTERM)
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: give_up("The run was stopped."))
    signal.signal(signal.SIGALRM, lambda *_: give_up(f"It did not end within {seconds} s, and was killed."))
    signal.alarm(int(seconds))
    try:
        # Linux can share the processors by session, and each node has one. In a common one, the tests would get the time of a single node.
        child = os.posix_spawnp(command[0], command, os.environ, setsid=True, setsigdef=[signal.SIGPIPE, signal.SIGXFSZ])
        while (ended := os.wait())[0] != child:
            pass
        status = os.waitstatus_to_exitcode(ended[1])
        if status < 0:
            give_up(f"It was ended by {signal.Signals(-status).name}.")
        sys.exit(status)
    finally:
        for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM, signal.SIGALRM):
            signal.signal(number, signal.SIG_IGN)
        while left := children():
            for pid in left:
                os.kill(pid, signal.SIGKILL)
                os.waitpid(pid, 0)


if __name__ == "__main__":
    main(*sys.argv[1:])
