#include "features/identity/sessions/createsignincode.h"

#include "base/try.h"
#include "features/identity/sessions/signincodesstore.h"
#include "features/identity/users/resetpassword.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<Secret> createSignInCode(Database &database, const QString &login)
{
    const auto schema = TRY(SchemaStore(database).state());
    if (schema.expanded < schemaRelease)
        return fail(ErrorCode::Conflict,
                    u"the database schema is from release %1, but this program is release %2: start a node of this release first"_s
                        .arg(schema.expanded)
                        .arg(schemaRelease));
    const User user = TRY(userOrAdministrator(database, login));
    if (user.isDisabled)
        return fail(ErrorCode::Conflict, u"%1 is disabled and cannot sign in"_s.arg(user.login));
    return SignInCodesStore(database).create(user.id);
}

} // namespace mdash
