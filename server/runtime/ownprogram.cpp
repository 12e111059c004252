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

/// Unlike /proc/self/exe, this does not resolve symbolic links.
QString startedProgramPath()
{
    return QDir::current().absoluteFilePath(QFile::decodeName(std::bit_cast<const char *>(getauxval(AT_EXECFN))));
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

Result<void> checkInstalledProgram()
{
    constexpr int timeoutMs = 60'000, longestMessage = 2'000;
    QStringList options = QCoreApplication::arguments().mid(1);
    options.removeOne(u"serve"_s);
    QProcess check;
    check.setStandardInputFile(QProcess::nullDevice());
    closeDescriptorsOnExec();
    check.start(startedProgramPath(), QStringList{u"check-config"_s, u"--connect"_s} + options);
    if (!check.waitForFinished(timeoutMs) || check.exitStatus() != QProcess::NormalExit)
        return fail(ErrorCode::InvalidInput, u"%1: %2"_s.arg(check.program(), check.errorString()));
    if (check.exitCode() == 0 && check.bytesAvailable() > 0) // an empty file also exits with 0
        return {};
    const QString message = QString::fromUtf8(check.readAllStandardError()).remove("metrics-dashboard-server: "_L1).trimmed();
    return fail(ErrorCode::InvalidInput,
                message.isEmpty() ? u"%1 printed no result and exited with status %2"_s.arg(check.program()).arg(check.exitCode())
                                  : message.right(longestMessage));
}

Error executeInstalledProgram()
{
    QByteArrayList arguments;
    for (const QString &argument : QCoreApplication::arguments())
        arguments.append(argument.toLocal8Bit());
    std::vector<char *> pointers;
    for (QByteArray &argument : arguments)
        pointers.push_back(argument.data());
    pointers.push_back(nullptr);
    const QString path = startedProgramPath();
    closeDescriptorsOnExec();
    std::fflush(nullptr);
    execv(QFile::encodeName(path).constData(), pointers.data());
    return {ErrorCode::Internal, u"%1 cannot be executed: %2"_s.arg(path, qt_error_string()), {}, {}};
}

} // namespace mdash
