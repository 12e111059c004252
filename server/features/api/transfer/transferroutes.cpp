#include "features/api/transfer/transferroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/api/transfer/contentexport.h"
#include "features/dashboards/folders/folderrules.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void TransferRoutes::declare(Router &router)
{
    const Access writes = Access::to("dashboards:create|dashboards:write");
    router.add(
        inBulk({Method::Get, "/api/content/export", Access::to("dashboards:read"), 0, handler(this, &TransferRoutes::exportSelection)}));
    router.add({Method::Post, "/api/content/import", writes,
                Effect::writes({"content"}).worded(userText("auditAction.imported", u"{actor} imported {object}"_s)), maxTransferMiB << 20,
                std::bind_front(&TransferRoutes::import, this, ImportMode::Write)});
    router.add(inBulk({Method::Post, "/api/content/import/preview", writes, Effect::reads(), maxTransferMiB << 20,
                       std::bind_front(&TransferRoutes::import, this, ImportMode::Preview)}));
}

Result<Response> TransferRoutes::exportSelection(const Request &request, const Principal &caller)
{
    const ExportSelection selection{request.query("dashboardUid").value_or(QString()),
                                    folderUidOf(request.query("folderUid").value_or(QString())), request.query("dashboards") != u"false"_s};
    const ContentExport content = TRY(exportContent(m_deps, caller, selection));
    return Response::json(jsonOf(content));
}

Result<Response> TransferRoutes::import(ImportMode mode, const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const ContentImport wanted = TRY(readBody<ContentImport>(body.root()));
    const ContentImportResult result = TRY(importContent(m_deps, caller, wanted, mode));
    return Response::json(jsonOf(result));
}

} // namespace mdash
