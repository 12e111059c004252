#pragma once

#include "base/error.h"

#include <QMap>
#include <QString>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace mdash {

struct YamlNode;

/// A key that has no effect.
struct UnreadKey
{
    enum class Cause { Unknown, Repeated, NoSpaceAfterColon };

    QString field{}; // its path
    int line = 0; // 0: unknown
    QString nearest{}; // the known key that is probably meant, or empty
    Cause cause = Cause::Unknown;

    /// What is wrong, without the field.
    [[nodiscard]] UserText text() const;
    /// @p problem with the line and the nearest key.
    [[nodiscard]] UserText withDetails(const UserText &problem) const;
};

/// A value in a provisioning file, with its location for error messages. Copies share the document, which records the keys that are read,
/// so use them on one thread.
class YamlValue
{
public:
    /// Fails with InvalidInput, naming the file and line. Also fails if the file exceeds its memory budget.
    [[nodiscard]] static Result<YamlValue> parseFile(const QString &path, const QMap<QString, QString> &environment);

    /// All non-empty documents in the file.
    [[nodiscard]] static Result<std::vector<YamlValue>> parseDocuments(const QString &path, const QMap<QString, QString> &environment);
    /// The same for @p text from a request. It is read verbatim, without expanding local environment variables or files. With aliases
    /// expanded, it may be at most 64 levels deep and ten times its size plus 4 MiB.
    [[nodiscard]] static Result<std::vector<YamlValue>> parseSent(const std::string &text);

    [[nodiscard]] bool exists() const;
    [[nodiscard]] bool isMapping() const;
    [[nodiscard]] bool isList() const;
    /// The value's path in its document: "datasources[0].url".
    [[nodiscard]] const QString &field() const { return m_field; }
    /// Falls back to a case-insensitive match, then to mappings merged in with `<<`.
    [[nodiscard]] YamlValue operator[](const char *key) const;
    /// The same value without expansion of strings. Use it where `$` is not an environment variable, as in templates and formulas.
    [[nodiscard]] YamlValue verbatim() const;
    /// The same value, but `$$` in strings becomes a dollar sign and references are not expanded.
    [[nodiscard]] YamlValue unescaped() const;
    /// The same value, but json() returns numbers and booleans as strings, exactly as written.
    [[nodiscard]] YamlValue textual() const;
    /// The same, but only for numbers that JSON would spell differently, such as the password 1234.50.
    [[nodiscard]] YamlValue exact() const;
    /// Empty unless it is a list.
    [[nodiscard]] std::vector<YamlValue> elements() const;
    /// Includes the entries merged in with `<<`. Empty unless the value is a mapping.
    [[nodiscard]] std::vector<std::pair<QString, YamlValue>> members() const;

    /// Records @p keys, separated by spaces, as read. For keys that are read from json(), or that are ignored on purpose.
    void accept(std::string_view keys) const;
    /// The first hundred in this value, down to @p levels below it. A mapping that was never asked for a key, such as labels, has no
    /// unknown or repeated keys.
    [[nodiscard]] std::vector<UnreadKey> unreadKeys(int levels = 128) const;
    /// Describes this value, an entry of members(), as one that is not among @p known.
    [[nodiscard]] UnreadKey asUnread(const QStringList &known) const;

    // Getters fail with InvalidInput "<file>: <field>: expected …, got …" for a value of the wrong kind.
    /// Empty if the value is absent.
    [[nodiscard]] Result<std::vector<YamlValue>> list() const;
    [[nodiscard]] Result<std::vector<std::pair<QString, YamlValue>>> mapping() const;
    [[nodiscard]] Result<QString> text(const QString &fallback = {}) const;
    /// Like text(), but keeps a template's own variables, such as `$labels`.
    [[nodiscard]] Result<QString> templateText() const;
    /// The variables that text(), or else templateText(), replaces by nothing because they are not set.
    [[nodiscard]] QStringList unsetVariables(bool isTemplate) const;
    [[nodiscard]] Result<bool> boolean(bool fallback) const;
    [[nodiscard]] Result<qint64> integer(qint64 fallback) const;
    /// Returns compact JSON of at most @p largest bytes. Numbers, true, false and null keep their type. Quoted scalars are strings.
    [[nodiscard]] Result<std::string> json(std::size_t largest = 1 << 20) const;

    [[nodiscard]] tl::unexpected<Error> failExpecting(const UserText &what) const;
    [[nodiscard]] tl::unexpected<Error> failWith(const UserText &problem) const;

    /// Adds a line to @p problem if it has none: that of the field in this value which it names, or else the first of this value.
    [[nodiscard]] UserText withLine(const UserText &problem) const;

    /// Notes that this value is accepted, but may not be what its writer meant.
    void warn(const UserText &problem) const;
    /// For a mapping whose types no reader knows, and whose size json() has checked. In it, only `true` and `false` are booleans.
    void warnOfYesAndNo(int levels = 3) const;
    /// Those of the whole file since the last call, by field.
    [[nodiscard]] std::map<QString, UserText> takeWarnings() const;

private:
    struct Document;
    YamlValue(std::shared_ptr<const Document> document, const YamlNode &node, QString field);
    [[nodiscard]] static Result<std::vector<YamlValue>> parseAll(const std::string &text, Document document);
    [[nodiscard]] tl::unexpected<Error> failExpecting(const UserText &what, const UserText &ifScalar) const;
    [[nodiscard]] Result<std::string> scalar() const;
    void addUnreadKeys(std::vector<UnreadKey> &found, std::set<const YamlNode *> &seen, int levels) const;
    Result<void> writeScalar(std::string &out) const;
    Result<void> writeJson(std::string &out, int depth, std::size_t largest) const;

    std::shared_ptr<const Document> m_document;
    const YamlNode *m_node; // owned by the document
    const YamlNode *m_key = nullptr; // for an entry of members()
    QString m_field; // "datasources[0].url"
};

} // namespace mdash
