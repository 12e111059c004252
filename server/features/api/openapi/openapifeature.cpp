#include "features/openapi/openapifeature.h"

#include "base/textfile.h"
#include "features/openapi/openapidocument.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void OpenApiWorker::declare(Router &router)
{
    const auto answer = [this, &router](const Request &, const Principal &) -> Result<Response> {
        if (!m_document) {
            const auto types = readTextFile(u":/openapi/described.ts"_s, 1), routes = readTextFile(u":/openapi/api.txt"_s, 1);
            if (!types || !routes)
                return tl::unexpected(types ? routes.error() : types.error());
            const auto description = ApiDescription::parse(QString::fromStdString(*types + *routes));
            if (!description)
                return tl::unexpected(description.error());
            m_document = std::make_shared<const std::string>(openApiDocument(router, *description, m_subUrl));
        }
        return Response::shared(m_document);
    };
    router.add({Method::Get, "/api/openapi.json", Access::everyone(), 0, answer, WithoutDatabase::Serves});
}

} // namespace mdash
