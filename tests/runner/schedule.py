"""One queue for the builds and the tests of all parts."""
import collections.abc
import concurrent.futures
import contextlib
import dataclasses
import math
import os
import signal
import time

from job import BUILD, Job
from supervise import children


@dataclasses.dataclass
class Queue:
    """Jobs start in order while the running ones keep fewer than `processors` busy; with 0, a test starts only when nothing else
    runs. A failed build ends the run, and no job runs twice."""
    processors: float
    deadline: float = math.inf  # after which no repetition starts, in seconds since 1970
    waiting: list[Job] = dataclasses.field(default_factory=list)
    running: list[Job] = dataclasses.field(default_factory=list)
    ended: list[Job] = dataclasses.field(default_factory=list)

    def take(self, now: float) -> list[Job]:
        """The jobs to start now: builds, then the longest tests, and last the repetitions by their relevance."""
        if any(job.part == BUILD and job.failures for job in self.ended):
            return []
        self.waiting.sort(key=lambda job: (job.part != BUILD, -(math.inf if job.relevance is None else job.relevance), -job.seconds))
        taken = []
        for job in list(self.waiting):
            has_room = job.part == BUILD or not self.running or sum(other.processors for other in self.running) < self.processors
            if has_room and (job.relevance is None or now < self.deadline):
                self.waiting.remove(job)
                self.running.append(job)
                taken.append(job)
        return taken

    def end(self, job: Job) -> None:
        self.running.remove(job)
        self.ended.append(job)
        if not job.failures:
            self.waiting += job.then()


def stop_jobs() -> None:
    for pid in children():
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGTERM)


def run(queue: Queue, execute: collections.abc.Callable[[Job], None], on_progress: collections.abc.Callable[[list[Job]], None]) -> None:
    """Calls `on_progress` with the jobs that have just ended, at least every ten seconds."""
    futures: dict[concurrent.futures.Future, Job] = {}
    with concurrent.futures.ThreadPoolExecutor(max_workers=1000) as threads, contextlib.ExitStack() as cleanup:
        cleanup.callback(stop_jobs)  # or after an exception, the threads would wait for them
        while futures := futures | {threads.submit(execute, job): job for job in queue.take(time.time())}:
            done = concurrent.futures.wait(futures, 10, concurrent.futures.FIRST_COMPLETED).done
            ended = [futures.pop(future) for future in done]
            for future, job in zip(done, ended):
                future.result()  # raises what the thread has raised
                queue.end(job)
            on_progress(ended)
