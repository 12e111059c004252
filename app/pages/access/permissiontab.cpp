#include "pages/access/permissiontab.h"

#include "api/content.h"
#include "pages/access/accessrows.h"
#include "pages/access/rowactions.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PermissionTab::PermissionTab(ClusterClient &client, QWidget &page, QString grantees)
    : RelatedRows(client, page, tr("Permissions"), reasonColumns(), {}), m_grantees(std::move(grantees)), m_search(new QLineEdit(this)),
      m_objects(new QComboBox(this)), m_result(new QLabel(this))
{
    m_search->setPlaceholderText(tr("Find a folder or dashboard"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_objects->setAccessibleName(tr("Folder or dashboard"));
    m_objects->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_result->setTextFormat(Qt::PlainText);
    m_result->setWordWrap(true);
    m_result->setMargin(4);
    auto *choice = new QHBoxLayout;
    choice->addWidget(m_search, 1);
    choice->addWidget(m_objects, 1);
    column().insertLayout(0, choice);
    column().insertWidget(1, m_result);
    connect(m_search, &QLineEdit::textChanged, this, &PermissionTab::search);
    connect(m_objects, &QComboBox::currentIndexChanged, this, &PermissionTab::explain);
}

void PermissionTab::showFor(qint64 id)
{
    m_id = id;
    if (m_objects->count() == 0 && isVisible())
        search();
    explain();
}

void PermissionTab::search()
{
    using Hits = std::vector<ContentHit>;
    const QString text = m_search->text();
    client().fetch<Hits>({.path = u"/api/search?limit=100&query="_s + queryValueOf(text)}, this, [this, text](const Result<Hits> &hits) {
        if (text != m_search->text())
            return;
        showOutcome(*this, hits);
        if (!hits)
            return m_result->setText(hits.error().detail);
        m_objects->clear();
        for (const ContentHit &hit : *hits) {
            const bool isFolder = hit.type == "dash-folder"_L1;
            m_objects->addItem(icon(isFolder ? u"folder"_s : u"layout-dashboard"_s),
                               hit.folderUid && hit.folderTitle ? u"%1 / %2"_s.arg(*hit.folderTitle, hit.title) : hit.title,
                               QString((isFolder ? u"folders/"_s : u"dashboards/"_s) + queryValueOf(hit.uid)));
        }
    });
}

void PermissionTab::explain()
{
    const QString object = m_objects->currentData().toString();
    const QString path =
        m_id && !object.isEmpty() ? u"/api/access-control/%1/%2/%3"_s.arg(object, m_grantees, QString::number(m_id)) : QString();
    if (std::exchange(m_explained, path) != path || path.isEmpty()) {
        m_result->clear();
        put({}, tr("No folder or dashboard matches."));
        if (!path.isEmpty())
            setFreshness(*this, Freshness::Loading);
    }
    if (path.isEmpty() || !isVisible())
        return;
    client().fetch<GrantedAccess>({.path = path}, this, [this, path](const Result<GrantedAccess> &access) {
        if (path != m_explained)
            return;
        showOutcome(*this, access);
        if (access)
            showMessage(*access);
        else
            m_result->setText(access.error().detail);
    });
}

void PermissionTab::showMessage(const GrantedAccess &access)
{
    const QString object = m_objects->currentText();
    m_result->setText(
        access.isDisabled ? tr("No permission on %1: the account is disabled.").arg(object)
        : access.permission.isEmpty()
            ? tr("No permission on %1.").arg(object)
            : tr("Permission on %1: %2. The highest permission applies.").arg(object, grantedPermissionText(access.permission)));
    put(reasonRows(access.reasons), tr("No permission is granted here or on a parent folder."));
}

} // namespace mdash::console

#include "moc_permissiontab.cpp"
