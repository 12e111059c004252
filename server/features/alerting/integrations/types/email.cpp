#include "features/alerting/integrations/typesupport.h"
#include "platform/net/mailmessage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> emailOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"addresses", Lines, userText("integrationOptions.addresses", u"Addresses"_s), "",
                        userText("integrationOptions.addressesHelp", u"Separated by commas, semicolons or line breaks."_s)}),
        {"singleEmail", Switch, userText("integrationOptions.singleEmail", u"Send a single e-mail to all addresses"_s)},
        {"subject", Template, userText("integrationOptions.subject", u"Subject"_s), defaultTitleTemplate},
        messageOption(),
        {"html", LongTemplate, u"HTML"_s, "",
         userText("integrationOptions.htmlHelp", u"Replaces the HTML part. Inserted values are escaped."_s)},
    };
}

/// Names the first address that cannot get mail. Those of a template are known only when it is sent.
UserText invalidMailAddressIn(const IntegrationSettings &settings)
{
    const std::string list = settings.text("addresses");
    for (const QString &address : list.contains("{{") ? QStringList() : addressesInList(fromUtf8(list))) {
        if (const auto checked = mailAddressOf(address); !checked)
            return withLabel(u"addresses"_s, checked.error().detail);
    }
    return {};
}

} // namespace

IntegrationType emailIntegration()
{
    return {
        .type = "email",
        .name = "Email",
        .description = userText("integrationTypes.email", u"Sends notifications through the configured SMTP server"_s),
        .transport = IntegrationType::Transport::Mail,
        .options = emailOptions(),
        .warning = invalidMailAddressIn,
        .titleOption = "subject",
        .messageOption = "message",
        .uploadsImage = always<true>,
        .mayRepeat = false,
        .import = {{"email"}, {{"to", "addresses"}, {"text", "message"}, {"html"}, {"headers.subject", "subject"}}, false},
        .terraformNames = {{"html", ""}},
    };
}

} // namespace mdash
