#pragma once

#include "features/identity/passwordresets/passwordresetsservice.h"
#include "platform/crypto/passwordhasher.h"
#include "platform/http/router.h"
#include "platform/work/workers.h"

namespace mdash {

/// `/api/user/password/…`, for who cannot sign in. One per worker.
class PasswordResetsRoutes
{
public:
    PasswordResetsRoutes(PasswordResetsService &resets, PasswordHasher &hasher, Worker &worker) : m_resets(resets), m_hasher(hasher), m_worker(worker) {}
    void declare(Router &router);

private:
    Result<Response> send(const Request &request, const Principal &caller);
    Result<Response> checkCode(const Request &request, const Principal &caller);
    Reply reset(const Request &request, const Principal &caller);

    PasswordResetsService &m_resets;
    PasswordHasher &m_hasher;
    Worker &m_worker;
};

} // namespace mdash
