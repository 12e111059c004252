#pragma once

#include "features/outage/copy/copyfile.h"

namespace mdash {

/// What a code stands for.
struct CodeGrant
{
    qint64 userId = 0; // 0 if the code is unknown, used or expired
    QString operatorName{}; // who ran the command
};
template<>
inline constexpr auto members<CodeGrant> = MemberList{member("userId", &CodeGrant::userId), member("operator", &CodeGrant::operatorName)};

/// The sign-in codes that `admin sign-in-code` has made on this node in outage mode. Each is a file beside the working copy, named after
/// its hash. No other node has it, and only one attempt can remove it, so it works once in the cluster. Any thread or process.
class OutageCodes
{
public:
    OutageCodes(OutageFiles files, const Clock &clock) : m_files(std::move(files)), m_clock(clock) {}

    /// The node calls this in each round, to tell the command whether it serves users from its copy.
    void setAccepted(bool isAccepted) const;
    [[nodiscard]] bool areAccepted() const;

    /// For userForSignInCode() of the working copy.
    [[nodiscard]] Result<Secret> create(const QString &login, const QString &operatorName) const;
    /// The node that made @p code, if the working copy lists it.
    [[nodiscard]] Result<std::optional<ListedNode>> issuerOf(const Secret &code) const;
    /// Uses up a code of this node.
    [[nodiscard]] Result<CodeGrant> take(const Secret &code) const;

private:
    [[nodiscard]] QString pathOf(const Secret &code) const;
    [[nodiscard]] bool isYoungerThan(const QString &path, Millis age) const;

    const OutageFiles m_files;
    const Clock &m_clock;
    const QString m_acceptedMark = m_files.workingDirectory + QStringLiteral("/codes-accepted");
};

} // namespace mdash
