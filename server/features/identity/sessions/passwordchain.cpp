#include "features/identity/sessions/passwordchain.h"

#include "platform/work/continuation.h"

namespace mdash {
namespace {

class PasswordChainRun : public std::enable_shared_from_this<PasswordChainRun>
{
public:
    using Verdict = VerifiedPasswords::Verdict;

    explicit PasswordChainRun(PasswordChain chain) : m_chain(std::move(chain)) {}

    QFuture<Result<Verdict>> start()
    {
        m_promise.start();
        auto future = m_promise.future();
        m_chain.isLocalFirst ? tryHash() : tryDirectory();
        return future;
    }

private:
    void tryHash()
    {
        whenFinished(m_chain.hasher.verify(m_chain.attempt.password, m_chain.phc),
                     [this, self = shared_from_this()](const Result<PasswordHasher::Verdict> &local) {
                         if (!local)
                             return finish(tl::unexpected(local.error()));
                         if (local->matches)
                             return finish(Verdict{.matches = true, .outdated = local->outdated, .isFresh = true});
                         m_chain.isLocalFirst ? tryDirectory() : finishWithDirectory();
                     });
    }

    void tryDirectory()
    {
        whenFinished(m_chain.directory.verify(m_chain.attempt), [this, self = shared_from_this()](const DirectoryVerdict &external) {
            m_external = external;
            // Such attempts are not throttled, so hashing them could crowd out the local administrator.
            const bool isUnchecked = external.isOutage && !m_chain.phc;
            m_chain.isLocalFirst || external.userId.isSet() || isUnchecked ? finishWithDirectory() : tryHash();
        });
    }

    void finishWithDirectory()
    {
        if (const auto audit = std::exchange(m_external.auditRefusal, {}))
            audit();
        finish(Verdict{.matches = m_external.userId.isSet(), .isFresh = true, .directory = m_external});
    }

    void finish(const Result<Verdict> &verdict)
    {
        m_promise.addResult(verdict);
        m_promise.finish();
    }

    const PasswordChain m_chain;
    DirectoryVerdict m_external;
    QPromise<Result<Verdict>> m_promise;
};

} // namespace

QFuture<Result<VerifiedPasswords::Verdict>> verifyInTurn(PasswordChain chain)
{
    return std::make_shared<PasswordChainRun>(std::move(chain))->start();
}

} // namespace mdash
