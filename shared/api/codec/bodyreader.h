#pragma once

#include "base/badrequest.h"
#include "base/json.h"
#include "base/secret.h"

#include <QStringList>

#include <optional>

namespace mdash {

/// @p value of the member @p name as an answer repeats it: short, and never a password.
[[nodiscard]] UserText shownValue(std::string_view name, const JsonValue &value);

/// The value as the other JSON type, where that is unambiguous: "90" is 90, "true" is true, 500 is "500". Nothing otherwise.
[[nodiscard]] std::optional<double> asNumber(const JsonValue &value);
[[nodiscard]] std::optional<bool> asBoolean(const JsonValue &value);
[[nodiscard]] std::optional<QString> asText(const JsonValue &value);

/// Reads the members of a request's JSON object. Names match without ASCII case, what is absent or null gives the zero
/// value, and a member of another JSON type (or text with a NUL) makes the whole body bad:
///
///     BodyReader body(document.root());
///     NewTeam team{body.requiredText("name"), body.text("email")};
///     if (auto readable = body.done(); !readable)
///         return tl::unexpected(readable.error());
class BodyReader
{
public:
    enum class Types {
        Exact,
        /// For what people also write in YAML: "90" is read as a number, "true" as a boolean, and 500 or true as text.
        Converted,
    };

    /// @p object must outlive the reader. @p place is where it is in the body, such as "items[2]"; empty for the body itself.
    explicit BodyReader(JsonValue object, QString place = {}, Types types = Types::Exact);

    [[nodiscard]] QString text(std::string_view name) { return optionalText(name).value_or(QString()); }
    /// For PATCH: absent is another thing than empty.
    [[nodiscard]] std::optional<QString> optionalText(std::string_view name);
    /// Without white space around it; the body is bad if nothing is left.
    [[nodiscard]] QString requiredText(std::string_view name);
    /// Text that no error repeats.
    [[nodiscard]] Secret secret(std::string_view name);
    [[nodiscard]] qint64 integer(std::string_view name) { return optionalInteger(name).value_or(0); }
    [[nodiscard]] std::optional<qint64> optionalInteger(std::string_view name);
    [[nodiscard]] std::optional<double> optionalNumber(std::string_view name);
    /// The body is bad unless the number is positive.
    [[nodiscard]] qint64 requiredId(std::string_view name);
    /// A version of something: 0 if absent, bad unless it fits 32 bits.
    [[nodiscard]] int version(std::string_view name);
    [[nodiscard]] bool boolean(std::string_view name) { return optionalBoolean(name).value_or(false); }
    [[nodiscard]] std::optional<bool> optionalBoolean(std::string_view name);
    /// An object or a value that does not exist.
    [[nodiscard]] JsonValue object(std::string_view name);
    [[nodiscard]] JsonValue requiredObject(std::string_view name);
    /// The member as it is, of any type.
    [[nodiscard]] JsonValue value(std::string_view name) const { return m_object.member(name); }
    /// The elements of an array; empty if absent.
    [[nodiscard]] std::vector<JsonValue> elements(std::string_view name);
    /// Those of an array of texts.
    [[nodiscard]] QStringList texts(std::string_view name);

    /// Notes that the member @p name is not what @p expected says; only the first note counts.
    void refuse(std::string_view name, const UserText &expected);
    /// Notes what else is wrong with the member @p name.
    void note(std::string_view name, const UserText &problem);
    /// What was noted first; empty while the body is good.
    [[nodiscard]] const UserText &problem() const { return m_problem; }
    /// Fails as badRequestData() with what was refused first.
    [[nodiscard]] Result<void> done() const;

private:
    JsonValue m_object;
    QString m_place;
    Types m_types;
    UserText m_problem; // empty: the body is good so far
};

} // namespace mdash
