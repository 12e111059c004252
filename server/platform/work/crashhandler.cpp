#include "platform/work/crashhandler.h"

#include "platform/work/work.h"

#include <QFile>
#include <QUuid>

#include <charconv>
#include <csignal>
#include <cstring>
#include <execinfo.h>
#include <fcntl.h>
#include <span>
#include <unistd.h>

extern "C" const char __executable_start, etext; // NOLINT(bugprone-reserved-identifier): the linker defines them

namespace mdash {
namespace {

/// What the handler needs, prepared beforehand: it must neither allocate nor lock.
struct CrashSetup
{
    std::string file, reserve, id, node, version, program;
    int spareDescriptor = open("/dev/null", O_RDONLY | O_CLOEXEC); // in case the process has used up all others
    std::array<struct sigaction, NSIG> previous{};
    std::terminate_handler previousTerminate = nullptr;
};

CrashSetup *crashSetup = nullptr; // never freed, because a process can crash while it exits
constinit thread_local bool isOutOfMemory = false;

class CrashWriter
{
public:
    explicit CrashWriter(int descriptor) : m_descriptor(descriptor) {}

    void writeReport(int signal, std::string_view origin, std::span<void *> frames) const
    {
        field("crash", crashSetup->id);
        field("node", crashSetup->node);
        field("version", crashSetup->version);
        field("time in ms", std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1));
        text("signal: SIG");
        text(sigabbrev_np(signal));
        field("\norigin", origin);
        if (const WorkLabel *label = Work::currentLabel(); label && origin == "thread")
            writeLabel(*label);
        text("\nBacktrace:\n");
        backtrace_symbols_fd(frames.data(), static_cast<int>(frames.size()), m_descriptor);
        writeCommand(frames);
    }

private:
    void writeLabel(const WorkLabel &label) const
    {
        field("organisation", label.orgId);
        field("object", label.object);
        field("part", label.part);
        field("object version", label.version);
        field("variant", label.variant);
        field("caller", label.caller);
        field("for a viewer", label.isForViewer ? "yes" : "");
        field("work", label.kindName()); // last, so that half a label blames nothing
    }

    void writeCommand(std::span<void *> frames) const
    {
        text("\nTo see the lines of source, run this with the same version of the program:\naddr2line -Cfipe '");
        text(crashSetup->program);
        text("'");
        const auto begin = reinterpret_cast<qintptr>(&__executable_start), end = reinterpret_cast<qintptr>(&etext);
        for (std::size_t i = 0; i < frames.size(); ++i) {
            const qintptr address = reinterpret_cast<qintptr>(frames[i]) - (i > 0 ? 1 : 0); // a return address lies after its call
            if (address < begin || address >= end)
                continue;
            text(" 0x");
            number(address - begin, 16);
        }
        text("\n");
    }

    void text(std::string_view bytes) const { [[maybe_unused]] const auto written = write(m_descriptor, bytes.data(), bytes.size()); }

    void number(qint64 value, int base) const
    {
        std::array<char, 24> digits{};
        text({digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value, base).ptr});
    }

    void field(std::string_view name, qint64 value) const
    {
        text(name);
        text(": ");
        number(value, 10);
        text("\n");
    }

    /// Percent-encodes control characters, so that an id cannot add a line.
    void field(std::string_view name, std::string_view value) const
    {
        if (value.empty())
            return;
        text(name);
        text(": ");
        for (const char &each : value) {
            if (static_cast<unsigned char>(each) >= ' ' && each != '%') {
                text({&each, 1});
            } else {
                text(each < 16 ? "%0" : "%");
                number(each, 16);
            }
        }
        text("\n");
    }

    const int m_descriptor;
};

std::string_view originOfSignal(int signal, const siginfo_t &info)
{
    const bool isFault = signal == SIGSEGV || signal == SIGBUS || signal == SIGILL || signal == SIGFPE || signal == SIGTRAP;
    const bool isRaised = info.si_code == SI_TKILL && info.si_pid == getpid();
    if (!isRaised && !(isFault && info.si_code > 0))
        return "outside";
    return isOutOfMemory ? "memory" : "thread";
}

void onFatalSignal(int signal, siginfo_t *info, void *)
{
    constexpr int ownFrames = 2; // this function, and the kernel's return from it
    constexpr unsigned secondsToReport = 5;
    static constinit std::atomic_flag isReporting;
    while (isReporting.test_and_set()) // another thread is ending the process
        pause();
    std::signal(SIGALRM, [](int) { _exit(EXIT_FAILURE); }); // the disk or the standard error may hang
    alarm(secondsToReport);
    std::array<void *, 48> all{};
    const auto frames = std::span(all.begin() + ownFrames, all.begin() + std::max(ownFrames, backtrace(all.data(), all.size())));
    close(crashSetup->spareDescriptor);
    rename(crashSetup->reserve.c_str(), crashSetup->file.c_str());
    const int file = open(crashSetup->file.c_str(), O_WRONLY | O_CREAT, 0600); // in place, because the disk may be full
    CrashWriter(file).writeReport(signal, originOfSignal(signal, *info), frames);
    [[maybe_unused]] const int cut = ftruncate(file, lseek(file, 0, SEEK_CUR));
    CrashWriter(STDERR_FILENO).writeReport(signal, originOfSignal(signal, *info), frames);
    sigaction(signal, &crashSetup->previous[static_cast<std::size_t>(signal)], nullptr);
    sigset_t none{};
    pthread_sigmask(SIG_SETMASK, &none, nullptr);
    raise(signal);
    _exit(128 + signal); // the first process of a container ignores its own signals
}

/// The thread that finds the memory used up need not be the one that used it.
void onTerminate()
{
    try {
        if (const auto exception = std::current_exception())
            std::rethrow_exception(exception);
    } catch (const std::bad_alloc &) {
        isOutOfMemory = true;
    } catch (...) {
        isOutOfMemory = false;
    }
    crashSetup->previousTerminate();
}

class SignalStack
{
public:
    SignalStack()
    {
        const stack_t own{.ss_sp = m_bytes.get(), .ss_flags = 0, .ss_size = size};
        sigaltstack(&own, &m_previous);
    }
    ~SignalStack() { sigaltstack(&m_previous, nullptr); }
    Q_DISABLE_COPY_MOVE(SignalStack)

private:
    static constexpr std::size_t size = 64u << 10;

    const std::unique_ptr<char[]> m_bytes = std::make_unique_for_overwrite<char[]>(size);
    stack_t m_previous{};
};

} // namespace

void prepareThreadForCrash()
{
    thread_local const SignalStack stack;
}

void reportCrashesTo(const QString &file, const QString &node, const QString &version)
{
    if (crashSetup)
        return;
    QFile reserve(file + QLatin1StringView(".reserve"));
    if (reserve.open(QIODevice::ReadWrite, QFile::ReadOwner | QFile::WriteOwner))
        posix_fallocate(reserve.handle(), 0, 32 << 10);
    crashSetup = new CrashSetup{QFile::encodeName(file).toStdString(),
                                reserve.size() > 0 ? QFile::encodeName(reserve.fileName()).toStdString() : std::string(),
                                QUuid::createUuid().toString(QUuid::Id128).toStdString(),
                                node.toStdString(),
                                version.toStdString(),
                                QFile::symLinkTarget(QStringLiteral("/proc/self/exe")).toStdString()};
    crashSetup->previousTerminate = std::set_terminate(onTerminate);
    void *frame = nullptr;
    backtrace(&frame, 1); // the first call loads a library
    prepareThreadForCrash();
    struct sigaction action{};
    action.sa_sigaction = onFatalSignal;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    for (const int signal :
         {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT, SIGSYS, SIGQUIT, SIGXCPU, SIGXFSZ, SIGUSR1, SIGUSR2, SIGALRM}) {
        struct sigaction &previous = crashSetup->previous[static_cast<std::size_t>(signal)];
        if (sigaction(signal, nullptr, &previous) == 0 && previous.sa_handler != SIG_IGN)
            sigaction(signal, &action, nullptr);
    }
}

} // namespace mdash
