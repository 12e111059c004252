// How long a test waits. docs/testing.md has the rule.
#pragma once

#include <QTest>

#include <algorithm>
#include <chrono>

namespace mdash {

/// In ms. A wait that lasts this long is a hang, on any machine.
inline constexpr int hangLimit = 60'000;

/// @p ms in the extended part "timing", which has the machine to itself. In any other run, only a guard against a hang.
inline int timeLimit(qint64 ms)
{
    return static_cast<int>(qEnvironmentVariableIsSet("MD_TEST_TIME_LIMITS") ? ms : std::max<qint64>(ms, hangLimit));
}

inline std::chrono::milliseconds timeLimit(std::chrono::milliseconds duration)
{
    return std::chrono::milliseconds(timeLimit(duration.count()));
}

} // namespace mdash

#define VERIFY_WITHIN(tookMs, limitMs)                                                                                                     \
    do {                                                                                                                                   \
        const qint64 measuredMs = (tookMs);                                                                                                \
        QVERIFY2(measuredMs <= mdash::timeLimit(limitMs), qPrintable(QStringLiteral("%1 ms").arg(measuredMs)));                            \
    } while (false)

// Qt gives up after 5 s.
#undef QTRY_VERIFY
#define QTRY_VERIFY(expression) QTRY_VERIFY_WITH_TIMEOUT(expression, mdash::hangLimit)
#undef QTRY_VERIFY2
#define QTRY_VERIFY2(expression, message) QTRY_VERIFY2_WITH_TIMEOUT(expression, message, mdash::hangLimit)
#undef QTRY_COMPARE
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, mdash::hangLimit)
