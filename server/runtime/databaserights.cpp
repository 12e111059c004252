#include "runtime/databaserights.h"

#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Error explainRefusal(const Error &failure, const Database &database)
{
    if (failure.messageId != databaseRefused)
        return failure;
    const QString said = database.lastDriverText().remove("ERROR: "_L1).section(" LINE "_L1, 0, 0); // PostgreSQL quotes the statement
    return {ErrorCode::Internal,
            u"the database user is missing a privilege: %1; grant the privileges listed in the high availability"
            " guide"_s.arg(said),
            databaseRefused,
            {}};
}

} // namespace mdash
