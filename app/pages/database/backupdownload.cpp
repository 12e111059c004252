#include "pages/database/backupdownload.h"

#include "api/clustertasks.h"
#include "models/filedownload.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

namespace {

struct BackupDownload
{
    Q_DECLARE_TR_FUNCTIONS(BackupDownload)

public:
    using File = std::shared_ptr<FileDownload>;

    void verify(const File &file) const
    {
        client.fetch<ClusterTaskList>({.path = u"/api/cluster/tasks"_s}, &jobs, [*this, file](const Result<ClusterTaskList> &list) {
            if (!list)
                return jobs.fail(file->job().number, list.error());
            const auto task = std::ranges::find(list->tasks, file->sha256(), [](const ClusterTask &each) { return each.detail.sha256; });
            if (task == list->tasks.end())
                return file->fail(tr("The download is incomplete or damaged, so no file was saved."));
            file->save(std::bind_front(&BackupDownload::confirm, *this, *task));
        });
    }

    void confirm(const ClusterTask &task, const File &file) const
    {
        const QString saved = tr("Saved and verified: %1. A restore also needs the secret key.").arg(file->sizeText());
        ApiCall call = ApiCall::submit("POST", u"/api/cluster/tasks/%1/confirm"_s.arg(task.id), jsonOf(BackupReceipt{file->sha256()}));
        call.ticket = file->job().ticket;
        sendIdempotent(
            client, &jobs, {.call = call, .idempotency = WriteRequest::Idempotency::Idempotent}, [file, saved](const Result<void> &sent) {
                sent ? file->finish(saved)
                     : file->fail(tr("The backup is saved, but could not be reported to the cluster: %1").arg(sent.error().detail));
            });
    }

    ClusterClient &client;
    Jobs &jobs;
};

} // namespace

void downloadBackup(ClusterClient &client, Jobs &jobs, const QString &path)
{
    std::make_shared<FileDownload>(client, jobs, BackupDownload::tr("Back up to %1").arg(path), path)
        ->receive(ApiCall::submit("POST", u"/api/admin/database/backup"_s),
                  std::bind_front(&BackupDownload::verify, BackupDownload{client, jobs}));
}

} // namespace mdash::console
