#pragma once

#include "base/error.h"
#include "base/memorybudget.h"
#include "base/secret.h"
#include "platform/net/bodygate.h"
#include "platform/net/connectionwait.h"
#include "platform/net/outboundproxy.h"

#include <QFuture>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mdash {

/// Takes the body of an answer while it comes. Called on the egress thread, but for who calls Egress::resume().
class EgressSink
{
public:
    virtual ~EgressSink() = default;
    virtual void write(std::string_view bytes) = 0;
    /// True makes the source wait; call Egress::resume() when that has changed.
    [[nodiscard]] virtual bool isFull() const = 0;
    /// True ends the transfer: nobody takes the body any more.
    [[nodiscard]] virtual bool isUnwanted() const = 0;
    /// The last call. @p isWhole is false if the source broke off, was too slow, or sent more than it may.
    virtual void finish(bool isWhole) = 0;
};

struct AwsCredentials;
class AwsIdentity;

/// The state of a protocol other than HTTP, as it follows from the bytes received so far.
struct DialogueState
{
    std::string replies; // all that the client sends after its opening; may only grow
    bool isOver = false; // the last replies are then sent only if that needs no wait
};

struct EgressRequest
{
    std::string method = "GET";
    std::string url;
    std::vector<std::pair<std::string, std::string>> headers;
    std::string body;
    UserText server = userText("net.theServer", QStringLiteral("The server")); // what errors call it, at the beginning of a sentence
    std::optional<std::chrono::milliseconds> timeout{}; // none: that of EgressOptions
    std::chrono::milliseconds connectTimeout{10'000};
    std::size_t maxBody = 64u << 20; // after decompression
    std::string basicUser;
    Secret basicPassword;
    bool tlsSkipVerify = false;
    Secret tlsCaCert, tlsClientCert, tlsClientKey; // PEM
    std::string tlsServerName;
    std::shared_ptr<const std::atomic<bool>> isUnwanted{}; // true once nobody waits any more: the transfer ends; may be absent
    /// If set, the future is finished when the head has come, and the body goes here. `timeout` is then how long the
    /// source may send nothing.
    std::shared_ptr<EgressSink> sink{};
    /// If set, the request has a connection of its own, and its body waits for the gate. A connection that is given up is reset, so that
    /// the kernel delivers nothing afterwards.
    std::shared_ptr<BodyGate> gate{};
    bool logsFailure = true;
    bool keepsBeginning = false; // of a body above maxBody, which is then no error
    MemoryCharge memory{}; // grows with the response body; a refusal ends the transfer with its error
    bool connectsOnly = false; // a new connection is made, with TLS for https, and closed; nothing is sent
    std::optional<OutboundProxy> proxy{}; // none: that of EgressOptions

    /// At most 10 are followed, each after the address check and all within `timeout`. Not for a request with a sink.
    enum class Redirects { None, SameOrigin, AnyOrigin };
    Redirects redirects = Redirects::None;
    /// Names of the only headers that follow a redirect to another origin. Basic authentication and the client certificate do not.
    std::vector<std::string> publicHeaders{};
    /// If set, the request is signed with AWS SigV4 when it is sent. The signature replaces any other Authorization header.
    std::shared_ptr<const AwsCredentials> aws{};
    bool inspectsConnection = false; // the request has its own connection, and the response has `certificate`
    std::string pool{}; // each name has its own limit of connections to a host
    ConnectionWaits waits{};
    bool isLookup = false; // changes nothing at the server, so whoever sends it needs no gate
    /// If set, the URL only selects the host, the port and TLS. The body opens the dialogue, and only the replies wait for the gate. The
    /// response has status 200 and all bytes received, also if the server closes the connection early.
    std::function<DialogueState(std::string_view received)> dialogue{};
    std::vector<std::string> redirectBases{}; // if set, a redirect that is not within one of these URLs is the final response
};

struct EgressResponse
{
    int status = 0;
    std::vector<std::pair<std::string, std::string>> headers; // names in lower case
    std::string body;
    bool isCut = false; // see EgressRequest::keepsBeginning
    MemoryCharge memory{}; // that of the request
    std::string certificate{}; // the server's, as PEM; see EgressRequest::inspectsConnection
};

struct EgressOptions
{
    std::vector<std::string>
        allowList{}; // host or host:port; empty = any, also of private networks and this machine, where what people monitor is
    std::vector<int> ownPorts{};          // where this node listens; never reachable on an address of this machine
    std::string userAgent = "Metrics-Dashboard";
    int maxConnectionsPerHost = 32;
    std::chrono::milliseconds timeout{30'000};
    OutboundProxy proxy = OutboundProxy::ofEnvironment();
    std::vector<std::string> authProxyHeaders{}; // a request with one of these names fails with InvalidInput
    std::shared_ptr<AwsIdentity> awsIdentity{}; // serves only this Egress; without it, only static AWS keys work
};

/// Every outgoing HTTP request of the node, on one thread of its own (libcurl multi): connection reuse, deadlines, size
/// caps, and an address check after name resolution with the connection pinned to the checked address. With a proxy, that check is of
/// the proxy; the target is checked before, as far as this machine can resolve it.
/// send() may be called from any thread; the future is finished on the egress thread, so continue elsewhere.
/// Errors: BadGateway (cannot connect, refused address, broken answer), Timeout, TooLarge; InvalidInput for a header with a
/// line break or a URL that is none. Why a connection failed is in Error::reason, unless the address check refused it.
/// Cancelling the future ends the transfer within 250 ms.
class Egress
{
public:
    explicit Egress(EgressOptions options);
    ~Egress();
    Egress(const Egress &) = delete;
    Egress &operator=(const Egress &) = delete;

    [[nodiscard]] QFuture<Result<EgressResponse>> send(EgressRequest request);
    /// As send(), but the request and its timeout start after @p delay.
    [[nodiscard]] QFuture<Result<EgressResponse>> sendAfter(std::chrono::milliseconds delay, EgressRequest request);
    /// A sink has room again, or a gate was opened or refused. Any thread.
    void resume();

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace mdash
