#include "platform/http/connections/unixsocket.h"

#include "base/try.h"

#include <QFile>
#include <QScopeGuard>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype maxSocketPathBytes = sizeof(sockaddr_un::sun_path) - 1;

tl::unexpected<Error> socketError(const UnixSocketOptions &options, const QString &problem)
{
    return fail(ErrorCode::InvalidInput, u"[server] socket = %1: %2"_s.arg(options.path, problem));
}

int newUnixSocket()
{
    return ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

/// True if the socket's file exists, but no process listens on it.
bool isStaleSocket(const sockaddr_un &address)
{
    const int client = newUnixSocket();
    const bool isRefused = ::connect(client, reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0 && errno == ECONNREFUSED;
    ::close(client);
    return isRefused;
}

} // namespace

Result<void> checkUnixSocket(const UnixSocketOptions &options)
{
    const QByteArray path = QFile::encodeName(options.path);
    if (path.isEmpty() || path.size() > maxSocketPathBytes)
        return socketError(options, u"expected a path of 1 to %1 bytes"_s.arg(maxSocketPathBytes));
    struct stat file = {};
    if (::lstat(path.constData(), &file) == 0 && !S_ISSOCK(file.st_mode))
        return socketError(options, u"a file that is not a socket has this name; expected an unused path"_s);
    return {};
}

Result<std::vector<int>> listenOnUnixSocket(const UnixSocketOptions &options, int count)
{
    TRY(checkUnixSocket(options));
    sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
    qstrncpy(address.sun_path, QFile::encodeName(options.path).constData(), sizeof address.sun_path);
    if (isStaleSocket(address))
        ::unlink(address.sun_path);
    const int listening = newUnixSocket();
    const auto closing = qScopeGuard([listening] { ::close(listening); });
    if (::bind(listening, reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0)
        return socketError(options, errno == EADDRINUSE ? u"it is in use by another program"_s
                                                        : qt_error_string(errno) + u"; expected a path in a writable directory"_s);

    // No client can connect before listen(), so the permissions apply from the first connection.
    auto removal = qScopeGuard([&address] { ::unlink(address.sun_path); });
    if (options.group && ::lchown(address.sun_path, static_cast<uid_t>(-1), *options.group) != 0)
        return fail(ErrorCode::InvalidInput,
                    u"[server] socket_gid = %1: expected a group that the node's user is in"_s.arg(*options.group));
    if (::chmod(address.sun_path, options.mode) != 0 || ::listen(listening, SOMAXCONN) != 0)
        return socketError(options, qt_error_string(errno));
    removal.dismiss();
    std::vector<int> descriptors(static_cast<std::size_t>(count));
    std::ranges::generate(descriptors, [listening] { return ::fcntl(listening, F_DUPFD_CLOEXEC, 0); });
    return descriptors;
}

} // namespace mdash
