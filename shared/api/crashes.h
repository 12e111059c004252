#pragma once

#include "api/codec/described.h"

namespace mdash {

/// How a node ended by a fatal signal. It holds no secret and no query result.
struct CrashReport
{
    QString id;
    qint64 at = 0; // epoch ms
    QString node, version;
    QString signal; // such as "SIGSEGV"
    UserText cause; // one sentence: what the faulting thread was working on, or why nothing is blamed
    QString text; // the whole report, with its backtrace and the command that resolves it
};

template<>
inline constexpr auto members<CrashReport> =
    MemberList{member("id", &CrashReport::id),           member("at", &CrashReport::at),         member("node", &CrashReport::node),
               member("version", &CrashReport::version), member("signal", &CrashReport::signal), member("cause", &CrashReport::cause),
               member("text", &CrashReport::text)};

/// Work that all nodes refuse, because it has crashed a node.
struct RefusedWork
{
    QString id; // of its latest crash
    UserText work; // such as "alert rule abc (version 3) in organisation 1"
    qint64 crashes = 0;
    qint64 until = 0; // epoch ms
};

template<>
inline constexpr auto members<RefusedWork> = MemberList{member("id", &RefusedWork::id), member("work", &RefusedWork::work),
                                                        member("crashes", &RefusedWork::crashes), member("until", &RefusedWork::until)};

struct CrashList
{
    std::vector<CrashReport> crashes; // of the last seven days, newest first, at most 200
    std::vector<RefusedWork> refusals;
};

template<>
inline constexpr auto members<CrashList> = MemberList{member("crashes", &CrashList::crashes), member("refusals", &CrashList::refusals)};

} // namespace mdash
