#pragma once

#include "model/principal.h"
#include "platform/http/effect.h"
#include "platform/http/request.h"
#include "platform/http/response.h"

#include <QFuture>

#include <functional>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace mdash {

/// Who may call a route. There is no default: each route names it.
struct Access
{
    enum class Kind { Public, SignedIn, Member, User, ServerAdmin, Action };
    Kind kind;
    std::string action; // of Kind::Action, e.g. "datasources:create"; several that suffice: "a|b"

    static Access everyone() { return {Kind::Public, {}}; }
    static Access signedIn() { return {Kind::SignedIn, {}}; }
    /// Of the request's organisation, with any role.
    static Access member() { return {Kind::Member, {}}; }
    /// A person; tokens and anonymous get 401.
    static Access user() { return {Kind::User, {}}; }
    static Access serverAdmin() { return {Kind::ServerAdmin, {}}; }
    /// The caller's role (or server administrator's grant) has the action for at least one object. Rights on the object
    /// itself are the service's to check.
    static Access to(std::string action) { return {Kind::Action, std::move(action)}; }
};

/// What a handler gives: an answer, an error, or either of them later (for what waits for another server).
using Reply = std::variant<Result<Response>, QFuture<Result<Response>>>;
using Handler = std::function<Reply(const Request &, const Principal &)>;

constexpr std::size_t operator""_KiB(unsigned long long n) { return n << 10; }
constexpr std::size_t operator""_MiB(unsigned long long n) { return n << 20; }

/// What a route does while the database does not answer.
enum class WithoutDatabase {
    Fails,     // waits a moment, then 503
    Remembers, // answers what the node knows, to those whose session it checked just before
    Serves,    // needs it for nobody: what it answers is no secret
};

/// Whether outage mode serves a route from the local copy.
enum class OnCopy {
    Reads, // if the request changes nothing; it fails with 503 if it needs a table that the copy omits
    Never, // it is about this process, has outside effects, or reads a table of which the copy has only a part
    AlertStates, // as Reads, and also while only alerting runs on the copy, because the states in the database are old then
    OwnSession, // it changes the caller's session
    Silences, // it reads or changes them, also while the database responds to reads or only alerting runs on the copy
    PostedAlerts, // whatever the limits on reads, but not with a session
};

/// Which limits a route has; see "Every read is bounded" in server/features/README.md.
enum class RouteLimits : quint8 { OfEffect, ForViewers, InBulk };

/// One line declares a route completely.
struct Route
{
    using ReadAhead = std::function<void(const Request &, const Principal &)>;
    /// Accepts only Method::Get, so a route of another method does not compile without its effect.
    struct GetMethod
    {
        consteval GetMethod(Method given)
        {
            if (given != Method::Get)
                throw "declare the effect of this route after its access";
        }
    };

    Route(Method verb, std::string path, Access callers, Effect does, std::size_t maxBody, Handler serve,
          WithoutDatabase inOutage = WithoutDatabase::Fails, std::string quotaTarget = {});
    /// A GET route that reads.
    Route(GetMethod, std::string path, Access callers, std::size_t maxBody, Handler serve,
          WithoutDatabase inOutage = WithoutDatabase::Fails, std::string quotaTarget = {}, ReadAhead likelyReads = {});

    Method method;
    /// "/api/users/:id"; a last segment "*rest" takes everything that follows. The value of ":code" is a secret, which logs leave out.
    std::string pattern;
    Access access;
    Effect effect;
    std::size_t bodyLimit;
    Handler handler;
    WithoutDatabase withoutDatabase;
    /// What a successful call makes one more of, e.g. "data_source"; refused where the caller's quota of it is reached. Empty: nothing
    /// that is counted.
    std::string quota{};
    /// What the handler will likely read for such a caller; it goes to the database with the question who calls. May be empty.
    ReadAhead readAhead{};
    OnCopy onCopy = OnCopy::Reads; // set by Router::add()
    RouteLimits limits = RouteLimits::OfEffect;
};

/// For a route that queries or draws data, but may also write. It shares the workers with the reads.
[[nodiscard]] inline Route forViewers(Route route)
{
    route.limits = RouteLimits::ForViewers;
    return route;
}

/// For a read whose size is that of what is stored, such as an export. It gets more CPU time, and limits its memory itself.
[[nodiscard]] inline Route inBulk(Route route)
{
    route.limits = RouteLimits::InBulk;
    return route;
}

/// The routes of one worker. Every worker declares the same routes in the same order, so an index found in one router is
/// valid in all; handlers run on the worker whose router they are in. Static segments win over parameters.
/// GET routes answer HEAD. Built once, then read only.
class Router
{
public:
    Router();
    ~Router();
    void add(Route route, OnCopy onCopy = OnCopy::Reads);

    struct Match
    {
        std::size_t index = 0;
        std::vector<std::pair<std::string, std::string>> params;
    };
    /// @p path is canonical.
    [[nodiscard]] std::optional<Match> match(Method method, std::string_view path) const;
    [[nodiscard]] const Route &at(std::size_t index) const { return m_routes[index]; }
    [[nodiscard]] std::size_t size() const { return m_routes.size(); }

private:
    struct Node;
    void insert(Method method, std::string_view pattern, std::size_t index);

    std::vector<Route> m_routes;
    std::unique_ptr<Node> m_root;
};

/// Wraps a member function `Result<Response> f(const Request &, const Principal &)`, or one that returns a QFuture of it.
template<class T, class R>
[[nodiscard]] Handler handler(T *object, R (T::*function)(const Request &, const Principal &))
{
    return [object, function](const Request &request, const Principal &caller) -> Reply {
        return (object->*function)(request, caller);
    };
}

} // namespace mdash
