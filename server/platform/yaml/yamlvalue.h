#pragma once

#include "base/error.h"

#include <QMap>
#include <QString>

#include <memory>
#include <string>
#include <vector>

namespace mdash {

struct YamlNode;

/// A value of a provisioning file that knows where it stands, so that errors can say so. Copies share the document.
class YamlValue
{
public:
    /// Fails with InvalidInput that names the file and the line, and if the file is over its memory budget.
    [[nodiscard]] static Result<YamlValue> parseFile(const QString &path, const QMap<QString, QString> &environment);

    /// Every document of the file that is not empty.
    [[nodiscard]] static Result<std::vector<YamlValue>> parseDocuments(const QString &path, const QMap<QString, QString> &environment);
    /// The same of @p text that somebody sent, verbatim: it names neither variables nor files of this machine. With its aliases written
    /// out it is at most 64 levels deep and ten times as large, plus 4 MiB.
    [[nodiscard]] static Result<std::vector<YamlValue>> parseSent(const std::string &text);

    [[nodiscard]] bool exists() const;
    [[nodiscard]] bool isMapping() const;
    [[nodiscard]] bool isList() const;
    /// Where it stands in its document: "datasources[0].url".
    [[nodiscard]] const QString &field() const { return m_field; }
    /// Also in another letter case, or of a mapping that `<<` merges in.
    [[nodiscard]] YamlValue operator[](const char *key) const;
    /// The same value with texts as they are written: where `$` names no environment variable, as in templates and formulas.
    [[nodiscard]] YamlValue verbatim() const;
    /// The same value in whose texts `$$` is a dollar sign, and references stay as they are.
    [[nodiscard]] YamlValue unescaped() const;
    /// The same value whose json() has numbers and truths as the texts that they are written as.
    [[nodiscard]] YamlValue textual() const;
    /// Empty unless it is a list.
    [[nodiscard]] std::vector<YamlValue> elements() const;
    /// With those that `<<` merges in; empty unless it is a mapping.
    [[nodiscard]] std::vector<std::pair<QString, YamlValue>> members() const;

    // Getters fail with InvalidInput "<file>: <field>: expected …, got …" for a value of the wrong kind.
    /// Empty if there is none.
    [[nodiscard]] Result<std::vector<YamlValue>> list() const;
    [[nodiscard]] Result<std::vector<std::pair<QString, YamlValue>>> mapping() const;
    [[nodiscard]] Result<QString> text(const QString &fallback = {}) const;
    /// As text(), of a template, whose own variables such as `$labels` stay.
    [[nodiscard]] Result<QString> templateText() const;
    [[nodiscard]] Result<bool> boolean(bool fallback) const;
    [[nodiscard]] Result<qint64> integer(qint64 fallback) const;
    /// As compact JSON; numbers, true, false and null keep their kind, quoted scalars are strings. At most @p largest bytes.
    [[nodiscard]] Result<std::string> json(std::size_t largest = 1 << 20) const;

    [[nodiscard]] tl::unexpected<Error> failExpecting(const QString &what) const;

private:
    struct Document;
    YamlValue(std::shared_ptr<const Document> document, const YamlNode &node, QString field);
    [[nodiscard]] static Result<std::vector<YamlValue>> parseAll(const std::string &text, Document document);
    [[nodiscard]] Result<std::string> scalar() const;
    Result<void> writeScalar(std::string &out) const;
    Result<void> writeJson(std::string &out, int depth, std::size_t largest) const;

    std::shared_ptr<const Document> m_document;
    const YamlNode *m_node; // owned by the document
    QString m_field; // "datasources[0].url"
};

} // namespace mdash
