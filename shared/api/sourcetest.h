#pragma once

#include "api/codec/described.h"

namespace mdash {

/// The result of testing a data source, with its saved settings or with those of a form.
struct SourceTest
{
    QString status;
    UserText message;
    UserTextList warnings; // about settings that have no effect
    bool isPartial = false; // the test has failed, but a replica works
};

template<>
inline constexpr auto members<SourceTest> =
    MemberList{member("status", &SourceTest::status, "OK|ERROR"), member("message", &SourceTest::message),
               sparse("warnings", &SourceTest::warnings), sparse("isPartial", &SourceTest::isPartial)};

} // namespace mdash
