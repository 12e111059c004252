#pragma once

#include "features/identity/sessions/loginroutes.h"
#include "features/outage/mode/outagecodes.h"
#include "features/outage/peers/peerclient.h"
#include "platform/feature/workerbase.h"
#include "platform/http/directroutes.h"

namespace mdash {

/// Lets any node use up a code of OutageCodes, by asking the node that has made it. Thread-safe.
class CodeClaims
{
public:
    explicit CodeClaims(NodeBase &node);

    /// The route PeerCipher::codePath.
    void serve(const RequestParser::Header &header, DirectAnswer &response) const;
    /// As SignInCodesStore::use(). Call on a @p worker of the working copy.
    [[nodiscard]] QFuture<LoginRoutes::CodeOwner> use(const WorkerBase &worker, OutageJournal &journal, const Secret &code);

private:
    const OutageCodes m_codes;
    const PeerCipher m_cipher;
    const std::unique_ptr<PeerClient> m_peers; // only on the working copy
};

} // namespace mdash
