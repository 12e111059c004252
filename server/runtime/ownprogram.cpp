#include "runtime/ownprogram.h"

#include <QCoreApplication>
#include <QDir>
#include <QProcess>

#include <bit>
#include <fcntl.h>
#include <sys/auxv.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto restartedVariable = "MDASH_RESTARTED";

struct OriginalStart
{
    QString path;
    QStringList arguments;
    QProcessEnvironment environment;
};

/// Unlike /proc/self/exe, the path has its symbolic links.
OriginalStart originalStart()
{
    constexpr auto prefix = "MDASH_ORIGINAL_"_L1;
    const QString path = qEnvironmentVariable("MDASH_LAUNCHER", QFile::decodeName(std::bit_cast<const char *>(getauxval(AT_EXECFN))));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : environment.keys()) {
        if (const QString value = environment.value(name); name.startsWith(prefix))
            value.isEmpty() ? environment.remove(name.mid(prefix.size())) : environment.insert(name.mid(prefix.size()), value);
        if (name.startsWith(prefix) || name.startsWith("MDASH_LAUNCHER"_L1))
            environment.remove(name);
    }
    return {QDir::current().absoluteFilePath(path),
            QCoreApplication::arguments().mid(1 + qEnvironmentVariableIntValue("MDASH_LAUNCHER_ARGUMENTS")), environment};
}

/// For execve(). The pointers refer to @p storage.
std::vector<char *> nullTerminated(const QStringList &texts, QByteArrayList &storage)
{
    std::vector<char *> pointers;
    for (const QString &text : texts)
        pointers.push_back(storage.emplace_back(text.toLocal8Bit()).data());
    pointers.push_back(nullptr);
    return pointers;
}

/// Libraries open some without that flag.
void closeDescriptorsOnExec()
{
    for (const QString &name : QDir(u"/proc/self/fd"_s).entryList(QDir::AllEntries | QDir::System)) {
        if (const int descriptor = name.toInt(); descriptor > STDERR_FILENO)
            fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    }
}

} // namespace

Result<QByteArray> runInstalledProgram(const QStringList &command, Millis timeout, int highestStatus)
{
    constexpr int longestMessage = 2'000;
    OriginalStart start = originalStart();
    start.arguments.removeOne(u"serve"_s);
    QProcess check;
    check.setProcessEnvironment(start.environment);
    check.setStandardInputFile(QProcess::nullDevice());
    closeDescriptorsOnExec();
    check.start(start.path, command + start.arguments);
    if (!check.waitForFinished(static_cast<int>(timeout.count())) || check.exitStatus() != QProcess::NormalExit)
        return fail(ErrorCode::InvalidInput, u"%1: %2"_s.arg(check.program(), check.errorString()));
    if (check.exitCode() != 1 && check.exitCode() <= highestStatus && check.bytesAvailable() > 0) // an empty file also exits with 0
        return check.readAllStandardOutput();
    const QString message = QString::fromUtf8(check.readAllStandardError()).remove("metrics-dashboard-server: "_L1).trimmed();
    return fail(ErrorCode::InvalidInput,
                message.isEmpty() ? u"%1 printed no result and exited with status %2"_s.arg(check.program()).arg(check.exitCode())
                                  : message.right(longestMessage));
}

Error executeInstalledProgram()
{
    OriginalStart start = originalStart();
    start.environment.insert(QString::fromLatin1(restartedVariable), u"1"_s);
    QByteArrayList storage;
    const auto arguments = nullTerminated(QStringList{start.path} + start.arguments, storage);
    const auto variables = nullTerminated(start.environment.toStringList(), storage);
    closeDescriptorsOnExec();
    std::fflush(nullptr);
    execve(arguments.front(), arguments.data(), variables.data());
    return {ErrorCode::Internal, u"%1 cannot be executed: %2"_s.arg(start.path, qt_error_string()), {}, {}};
}

bool isRestartedProgram()
{
    return qEnvironmentVariableIsSet(restartedVariable);
}

} // namespace mdash
