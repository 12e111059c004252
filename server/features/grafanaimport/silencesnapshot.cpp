#include "features/grafanaimport/silencesnapshot.h"

#include "base/epochtime.h"
#include "base/utf8.h"

#include <protozero/pbf_reader.hpp>

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

// The field numbers are those of Alertmanager's silence.proto. Like protozero, these functions throw if a message is damaged.

constexpr std::uint32_t numberField(std::uint32_t tag)
{
    return protozero::tag_and_type(tag, protozero::pbf_wire_type::varint);
}

constexpr std::uint32_t bytesField(std::uint32_t tag)
{
    return protozero::tag_and_type(tag, protozero::pbf_wire_type::length_delimited);
}

TimePoint snapshotTimeOf(protozero::pbf_reader message)
{
    constexpr qint64 endOfYear9999 = 253'402'300'799;
    qint64 seconds = 0, nanoseconds = 0;
    while (message.next()) {
        switch (message.tag_and_type()) {
        case numberField(1): seconds = std::clamp<qint64>(message.get_int64(), 0, endOfYear9999); break;
        case numberField(2): nanoseconds = message.get_int32(); break;
        default: message.skip();
        }
    }
    return fromEpochMillis(seconds * 1'000 + nanoseconds / 1'000'000);
}

LabelMatcher snapshotMatcherOf(protozero::pbf_reader message)
{
    using Operator = LabelMatcher::Operator;
    constexpr std::array operators{Operator::Equal, Operator::Matches, Operator::NotEqual, Operator::MatchesNot};
    LabelMatcher matcher;
    while (message.next()) {
        switch (message.tag_and_type()) {
        case numberField(1): matcher.op = operators.at(message.get_uint32()); break;
        case bytesField(2): matcher.label = message.get_string(); break;
        case bytesField(3): matcher.value = message.get_string(); break;
        default: message.skip();
        }
    }
    return matcher;
}

Silence snapshotSilenceOf(protozero::pbf_reader message)
{
    Silence silence;
    while (message.next()) {
        switch (message.tag_and_type()) {
        case bytesField(1): silence.id = fromUtf8(message.get_string()); break;
        case bytesField(2): silence.matchers.push_back(snapshotMatcherOf(message.get_message())); break;
        case bytesField(3): silence.startsAt = snapshotTimeOf(message.get_message()); break;
        case bytesField(4): silence.endsAt = snapshotTimeOf(message.get_message()); break;
        case bytesField(8): silence.createdBy = fromUtf8(message.get_string()); break;
        case bytesField(9): silence.comment = fromUtf8(message.get_string()); break;
        default: message.skip();
        }
    }
    return silence;
}

std::vector<Silence> snapshotSilencesIn(std::string_view bytes)
{
    std::vector<Silence> silences;
    for (const char *next = bytes.data(), *end = next + bytes.size(); next != end;) {
        const std::uint64_t size = protozero::decode_varint(&next, end);
        if (size > static_cast<std::uint64_t>(end - next))
            throw protozero::end_of_buffer_exception();
        for (protozero::pbf_reader mesh(next, size); mesh.next(1, protozero::pbf_wire_type::length_delimited);)
            silences.push_back(snapshotSilenceOf(mesh.get_message()));
        next += size;
    }
    return silences;
}

} // namespace

Result<std::vector<Silence>> readSilenceSnapshot(std::string_view bytes)
{
    try {
        return snapshotSilencesIn(bytes);
    } catch (const std::exception &error) {
        return fail(ErrorCode::InvalidInput, u"they cannot be read: expected a snapshot of Alertmanager, got: "_s + fromUtf8(error.what()));
    }
}

} // namespace mdash
