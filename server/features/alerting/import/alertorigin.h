#pragma once

#include "features/alerting/routing/originbranches.h"

#include <QStringList>

#include <set>
#include <utility>

namespace mdash {

/// One import, or all imports of a shadow run, and the objects it has written so far.
class ImportOrigin
{
public:
    ImportOrigin(QString name, std::set<QString> marks) : m_name(std::move(name)), m_marks(std::move(marks)) {}

    [[nodiscard]] const QString &name() const { return m_name; }
    [[nodiscard]] bool isShadow() const { return m_name.startsWith(u"trial"); }
    /// Appended to the name of an imported object if a user's object already has that name.
    [[nodiscard]] QString suffix() const { return QStringLiteral(" (%1)").arg(m_name); }
    [[nodiscard]] QString uidOf(const QStringList &parts) const;
    [[nodiscard]] bool isGeneratedUid(const QString &uid) const { return uid.startsWith(m_name + u'-'); }

    /// A shadow run of a whole Grafana installation keeps Grafana's uids and can use the root policy, so that promotion completes the
    /// switch.
    [[nodiscard]] bool isInstallation() const { return wrote({QStringLiteral("installation")}); }
    void markAsInstallation() { writes({QStringLiteral("installation")}); }
    enum class Kind { Rule, Integration };
    /// Whether an object keeps the @p uid that its file gives it. Records the decision for owns().
    [[nodiscard]] bool keepUid(Kind kind, const QString &uid, bool isFree);
    /// Whether the object belongs to this shadow run.
    [[nodiscard]] bool owns(Kind kind, const QString &uid) const;

    /// The list holds the object's kind, name and content, or a prefix of these.
    [[nodiscard]] bool wrote(const QStringList &object) const;
    void writes(const QStringList &object);
    /// Store the marks no later than the objects they describe.
    [[nodiscard]] QStringList takeNewMarks() { return std::exchange(m_newMarks, {}); }

private:
    QString m_name;
    std::set<QString> m_marks;
    QStringList m_newMarks;
};

/// Matches our alerts to those of the old system, which adds its own labels when it sends them.
class DuplicateAlertIndex
{
public:
    /// Returns the labels used for matching.
    Labels add(Labels ours);
    /// The match with the most labels, as add() returned it.
    [[nodiscard]] std::optional<Labels> of(const Labels &theirs) const;

private:
    std::map<std::vector<std::string>, std::set<Labels>> m_byNames;
};

} // namespace mdash
