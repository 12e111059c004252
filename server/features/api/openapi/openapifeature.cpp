#include "features/api/openapi/openapifeature.h"

#include "base/textfile.h"
#include "base/try.h"
#include "features/api/openapi/openapidocument.h"
#include "platform/feature/buildinfo.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void OpenApiWorker::declare(Router &router)
{
    const auto result = [this, &router](const Request &, const Principal &) -> Result<Response> {
        if (!m_document) {
            const auto types = TRY(readTextFile(u":/openapi/described.ts"_s, 1));
            const auto routes = TRY(readTextFile(u":/openapi/api.txt"_s, 1));
            const auto description = TRY(ApiDescription::parse(QString::fromStdString(types + routes)));
            m_document =
                std::make_shared<const std::string>(openApiDocument(router, description, m_subUrl, m_visibility.shown(productVersion)));
        }
        return Response::shared(m_document);
    };
    router.add({Method::Get, "/api/openapi.json", Access::everyone(), 0, result, WithoutDatabase::Serves});
}

} // namespace mdash
