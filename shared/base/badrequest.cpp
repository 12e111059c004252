#include "base/badrequest.h"

#include "base/usertextjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

tl::unexpected<Error> refuse(UserText sentence, const UserText &reason)
{
    std::string extra;
    if (!reason.isEmpty()) {
        JsonWriter json(extra);
        writeUserText(json.beginObject(), "error", reason).endObject();
        extra = extra.substr(1, extra.size() - 2); // without the braces
    }
    return fail(ErrorCode::InvalidInput, std::move(sentence), {}, std::move(extra));
}

tl::unexpected<Error> badRequestData(const UserText &reason)
{
    return refuse(userText("http.badRequestData", u"bad request data"_s), reason);
}

} // namespace mdash
