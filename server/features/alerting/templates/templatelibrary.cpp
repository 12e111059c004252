#include "features/alerting/templates/templatelibrary.h"

#include "base/json.h"
#include "base/utf8.h"
#include "features/alerting/templates/builtintemplates.h"
#include "features/alerting/templates/templateparser.h"

namespace mdash {

void tmpl::addCalledTemplates(std::set<std::string> &called, const std::vector<Statement> &body)
{
    for (const Statement &each : body) {
        if (each.kind == Statement::Kind::Template)
            called.insert(each.text);
        addCalledTemplates(called, each.body);
    }
}

TemplateLibrary::TemplateLibrary(Files files) : m_files(std::move(files)), m_definitions(tmpl::builtInDefinitions())
{
    for (const auto &[name, text] : m_files) {
        auto file = tmpl::parse(text, {name.toStdString()});
        if (!file) {
            if (m_problem.empty())
                m_problem = file.error().text().toStdString();
            continue;
        }
        if (file->definitions.empty() || !m_definitions.contains(name.toStdString()))
            m_definitions[name.toStdString()] = std::make_shared<const tmpl::Definition>(std::move(file->main));
        for (const auto &[defined, definition] : file->definitions)
            m_definitions[defined] = definition;
    }
}

TemplateLibrary &TemplateLibrary::of(OrgId orgId, const Files &files)
{
    constexpr std::size_t maxKept = 256;
    thread_local std::map<OrgId, TemplateLibrary> kept;
    // Compares the text, not the version: version numbers are reused after a failover, and a backtest uses unsaved configurations.
    if (const auto known = kept.find(orgId); known != kept.end() && known->second.m_files == files)
        return known->second;
    if (kept.size() >= maxKept)
        kept.clear();
    return kept.insert_or_assign(orgId, TemplateLibrary(files)).first->second;
}

const tl::expected<tmpl::Template, tmpl::Failure> &TemplateLibrary::read(const std::string &text)
{
    constexpr std::size_t maxBytes = 256u << 10;
    if (const auto known = m_settings.find(text); known != m_settings.end())
        return known->second;
    if (m_settingsBytes > maxBytes) {
        m_settings.clear();
        m_settingsBytes = 0;
    }
    m_settingsBytes += text.size();
    return m_settings.emplace(text, tmpl::parse(text)).first->second;
}

Result<void> checkTemplate(const QString &place, std::string_view text)
{
    if (const auto read = tmpl::parse(text, {place.toStdString()}); !read)
        return fail(ErrorCode::InvalidInput, read.error().text());
    return {};
}

std::string withDefinition(const QString &name, const std::string &text)
{
    if (const auto read = tmpl::parse(text); !read || !read->definitions.empty())
        return text;
    std::string quoted;
    JsonWriter(quoted).value(name);
    return "{{ define " + quoted + " }}\n  " + text + "\n{{ end }}";
}

} // namespace mdash
