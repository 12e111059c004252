#pragma once

#include "features/alerting/routing/originbranches.h"

#include <QStringList>

#include <set>
#include <utility>

namespace mdash {

/// One import, or all of a trial, and what it has written so far.
class ImportOrigin
{
public:
    ImportOrigin(QString name, std::set<QString> marks) : m_name(std::move(name)), m_marks(std::move(marks)) {}

    [[nodiscard]] const QString &name() const { return m_name; }
    [[nodiscard]] bool isTrial() const { return m_name.startsWith(u"trial"); }
    /// Follows the name of what is imported where people have taken that name.
    [[nodiscard]] QString suffix() const { return QStringLiteral(" (%1)").arg(m_name); }
    [[nodiscard]] QString uidOf(const QStringList &parts) const;
    [[nodiscard]] bool madeUid(const QString &uid) const { return uid.startsWith(m_name + u'-'); }

    /// @p thing is its kind, name and content, or the beginning of that.
    [[nodiscard]] bool wrote(const QStringList &thing) const;
    void writes(const QStringList &thing);
    /// To be stored no later than the things.
    [[nodiscard]] QStringList takeNewMarks() { return std::exchange(m_newMarks, {}); }

private:
    QString m_name;
    std::set<QString> m_marks;
    QStringList m_newMarks;
};

/// Finds the alerts of ours that are one of the old system, which adds labels of its own to what it sends.
class AlertTwins
{
public:
    /// Answers the labels that count.
    Labels add(Labels ours);
    /// The one with most labels, as add() answered it.
    [[nodiscard]] std::optional<Labels> of(const Labels &theirs) const;

private:
    std::map<std::vector<std::string>, std::set<Labels>> m_byNames;
};

} // namespace mdash
