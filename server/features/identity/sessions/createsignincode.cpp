#include "features/sessions/makesignincode.h"

#include "features/sessions/signincodesstore.h"
#include "features/users/resetpassword.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<Secret> makeSignInCode(Database &database, const QString &login)
{
    const auto schema = SchemaStore(database).state();
    if (!schema)
        return tl::unexpected(schema.error());
    if (schema->expanded < schemaRelease)
        return fail(ErrorCode::Conflict,
                    u"the database is of release %1, this program of release %2: start a node of it first"_s.arg(schema->expanded)
                        .arg(schemaRelease));
    return userOrAdministrator(database, login).and_then([&](const User &user) -> Result<Secret> {
        if (user.isDisabled)
            return fail(ErrorCode::Conflict, u"%1 is disabled and cannot sign in"_s.arg(user.login));
        return SignInCodesStore(database).make(user.id);
    });
}

} // namespace mdash
