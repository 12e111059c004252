#include "features/operations/provisioning/planrunner.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"

#include <QDir>
#include <QTemporaryDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> badPlanField(const QString &field, const UserText &expected, const QString &got)
{
    return fail(ErrorCode::InvalidInput, withLabel(field, userText("validation.expectedGot", u"expected %1, got %2"_s, expected, got)));
}

Result<void> writePlannedFiles(const QDir &directory, const PlannedDirectory &planned)
{
    for (const auto &[key, base64] : planned.files) {
        const QString name = fromUtf8(key);
        const auto content = QByteArray::fromBase64Encoding(QByteArray::fromStdString(base64), QByteArray::AbortOnBase64DecodingErrors);
        if (QDir::isAbsolutePath(name) || name.split(u'/').contains(".."_L1) || name.contains(QChar::Null) || !content)
            return badPlanField(u"files"_s, userText("expected.plannedFile", u"a path within the directory, and content in base64"_s),
                                name);
        QFile file(directory.filePath(name));
        const auto write = [&] { return file.open(QIODevice::WriteOnly) && file.write(*content) == (*content).size() && file.flush(); };
        if (!directory.mkpath(QFileInfo(file).path()) || (!name.endsWith(u'/') && !write()))
            return fail(ErrorCode::Internal, u"%1 cannot be written: %2"_s.arg(file.fileName(), file.errorString()));
    }
    return {};
}

} // namespace

Result<QFuture<Result<ProvisioningPlan>>> PlanRunner::start(PlanRequest request)
{
    auto plan = m_pool.run([this, sent = std::make_shared<const PlanRequest>(std::move(request))] { return run(*sent); });
    if (!plan)
        return fail(ErrorCode::Unavailable, userText("provisioning.plansBusy", u"Too many plans are waiting. Try again later."_s));
    return *std::move(plan);
}

Result<ProvisioningPlan> PlanRunner::run(const PlanRequest &request) const
{
    if (std::ranges::count(request.directories, QString(), &PlannedDirectory::path) != 1)
        return badPlanField(u"directories"_s, userText("expected.plannedRoot", u"exactly one without a path"_s),
                            QString::number(std::ranges::count(request.directories, QString(), &PlannedDirectory::path)));
    const QTemporaryDir scratch(QDir(m_dataPath).absoluteFilePath(u"plan-XXXXXX"_s));
    QStringList arguments{u"plan-provisioning"_s, u"--json"_s};
    for (const PlannedDirectory &planned : request.directories) {
        const QDir directory(scratch.filePath(QString::number(arguments.size())));
        if (!scratch.isValid() || !directory.mkpath(u"."_s))
            return fail(ErrorCode::Internal, u"no directory can be created in %1"_s.arg(m_dataPath));
        TRY(writePlannedFiles(directory, planned));
        arguments.append(planned.path.isEmpty() ? directory.path() : u"--with=%1=%2"_s.arg(directory.path(), planned.path));
    }
    const QByteArray output = TRY(m_program(arguments));
    return readResponse<ProvisioningPlan>(output.trimmed().split('\n').back().toStdString()); // a wrapper script may print lines first
}

} // namespace mdash
