#pragma once

#include "features/signin/oauth/grantsstore.h"
#include "platform/cluster/finding.h"
#include "platform/feature/part.h"

#include <QElapsedTimer>

namespace mdash {

/// The cluster warnings about this node's latest failed refresh at each provider. Thread-safe.
class RefreshWarnings
{
public:
    enum class Step { Tokens, Claims };

    explicit RefreshWarnings(OwnFindings &findings) : m_findings(findings) {}

    void record(Step step, const OAuthGrant &grant, const Result<void> &result);
    /// Clears the warnings that are old, or whose tokens another node has refreshed since.
    void review(const PostTo<GrantsStore> &post);

private:
    struct Failure
    {
        Step step = Step::Tokens;
        OAuthGrant grant; // without tokens
        QElapsedTimer age;
    };

    OwnFindings &m_findings;
    std::atomic<bool> m_isReviewPosted = false;
    std::mutex m_mutex;
    std::map<QString, Failure> m_failures; // by the warning's id, guarded by m_mutex
};

} // namespace mdash
